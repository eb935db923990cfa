/** Compiles the text of an expression into a program. Source: cel/env.go, cel/validator.go, cel-go 0.26.0. */
import { type Call, type NodeOf, walk } from './ast.ts';
import { type CelType, isSameType } from './cel-type.ts';
import { type CheckedExpression, check } from './check.ts';
import type { Environment } from './environment.ts';
import { createProgram, type Program } from './evaluate.ts';
import { Issues } from './issues.ts';
import { describeUnprintableType, format } from './library/format.ts';
import { compileRegex } from './library/regex.ts';
import { parseDuration, parseTimestamp } from './library/time.ts';
import { parse } from './parse.ts';
import { unwrapOptional } from './type-substitutions.ts';
import { CelError, type CelValue } from './values.ts';

/** A type-checked expression. */
export interface Compiled {
  readonly type: CelType;
  readonly checked: CheckedExpression;
  /** Builds the program. Throws an Error if a constant part of the expression can't be computed. */
  program(): Program;
}

/** Parses and type-checks a CEL expression. Throws a CompileError that lists all errors. */
export function compile(text: string, environment: Environment): Compiled {
  const checked = check(parse(text), environment);
  checkLiterals(checked);
  return {
    type: checked.type,
    checked,
    program() {
      try {
        return createProgram(checked, environment);
      } catch (error) {
        if (error instanceof CelError) throw new Error(error.message);
        throw error;
      }
    },
  };
}

/** Checks literal times, patterns and format strings, and that lists and maps don't mix types. */
function checkLiterals(checked: CheckedExpression): void {
  const issues = new Issues(checked.source);
  const nodes = [...walk(checked.expression)];
  const calls = nodes.filter((node) => node.kind === 'call');
  for (const call of calls) checkArgument(call, issues);
  const formats = calls.filter((call) => call.name === 'format' && call.target);
  const exempt = new Set(formats.flatMap((call) => call.args.flatMap((arg) => [...walk(arg)])));
  for (const node of nodes) {
    if (exempt.has(node)) continue;
    if (node.kind === 'list') checkList(node, checked, issues);
    if (node.kind === 'map') checkMap(node, checked, issues);
  }
  for (const call of formats) checkFormat(call, checked, issues);
  issues.throwIfAny();
}

function checkArgument({ name, args }: Call, issues: Issues): void {
  const isValid = literalChecks[name];
  const [argument] = args;
  if (!isValid || argument?.kind !== 'literal' || isValid(argument.value)) return;
  issues.reportAtNode(argument.id, `invalid ${name} argument`);
}

const literalChecks: Readonly<Record<string, (value: CelValue) => boolean>> = {
  duration: (value) => typeof value === 'string' && parseDuration(value) !== undefined,
  timestamp: (value) => typeof value !== 'string' || parseTimestamp(value) !== undefined,
  matches: (value) => typeof value === 'string' && isPattern(value),
};

function isPattern(text: string): boolean {
  try {
    compileRegex(text);
    return true;
  } catch {
    // Drop the reason, because the compile error only says "invalid matches argument".
    return false;
  }
}

function checkList({ elements }: NodeOf<'list'>, { types }: CheckedExpression, issues: Issues): void {
  let first: CelType | undefined;
  for (const { optional, value } of elements) {
    const type = elementType(types.get(value.id), optional);
    first ??= type;
    if (first && type && !isSameType(first, type)) return issues.mismatch(value.id, first, type);
  }
}

function checkMap({ entries }: NodeOf<'map'>, { types }: CheckedExpression, issues: Issues): void {
  const [first] = entries;
  if (!first) return;
  const keyType = types.get(first.key.id);
  const valueType = elementType(types.get(first.value.id), first.optional);
  for (const { optional, key, value } of entries) {
    const type = types.get(key.id);
    if (keyType && type && !isSameType(keyType, type)) issues.mismatch(key.id, keyType, type);
    const entryType = elementType(types.get(value.id), optional);
    if (valueType && entryType && !isSameType(valueType, entryType))
      issues.mismatch(value.id, valueType, entryType);
  }
}

const elementType = (type: CelType | undefined, isOptional: boolean): CelType | undefined =>
  type && isOptional ? unwrapOptional(type) : type;

/**
 * Checks a call such as `'%d'.format([1])`, if the string and the list are literals. Stops at the first
 * error.
 */
function checkFormat({ id, target, args: [args] }: Call, checked: CheckedExpression, issues: Issues): void {
  if (target?.kind !== 'literal' || typeof target.value !== 'string' || args?.kind !== 'list') return;
  let index = 0;
  for (const [, verb = ''] of target.value.matchAll(/%(?:\.\d*)?(.?)/gs)) {
    if (verb === '%') continue;
    if (verb === '') return issues.reportAtNode(id, 'unexpected end of string');
    if (!'sdfebxXo'.includes(verb))
      return issues.reportAtNode(
        id,
        `could not parse formatting clause: unrecognized formatting clause "${verb}"`,
      );
    const argument = args.elements[index]?.value;
    if (!argument) return issues.reportAtNode(id, `index ${index} out of range`);
    index++;
    const type = checked.types.get(argument.id);
    if (type?.kind === 'opaque' || type?.kind === 'struct')
      return issues.reportAtNode(argument.id, describeUnprintableType(type.name));
    const sample = type && samples[type.kind];
    // Allow a string for %f and %e, because it might be "NaN" or "Infinity".
    if (sample === undefined || (type?.kind === 'string' && 'fe'.includes(verb))) continue;
    const result = format(`%${verb}`, [sample]);
    if (result instanceof CelError) return issues.reportAtNode(argument.id, result.message);
  }
}

/** A sample value of each type, to test whether a format verb accepts the type. */
const samples: Partial<Record<CelType['kind'], CelValue>> = {
  bool: true,
  bytes: new Uint8Array(),
  double: 1,
  int: 1n,
  list: [],
  null: null,
  string: '',
};
