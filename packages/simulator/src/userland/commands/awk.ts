/**
 * A minimal `awk` that only runs `print` rules, such as `awk -F: '$3 == "Running" {print $1}'`, including BEGIN
 * and END. It refuses any other script. Source: POSIX.1-2024, XCU awk.
 */

import { UsageError } from '../options.ts';
import { printf } from '../printf.ts';
import { linesOf, type Program, readAll } from '../program.ts';
import { evaluateArithmetic } from '../shell/arithmetic.ts';
import { posixToRegexSource } from '../shell/patterns.ts';
import { readOptions } from '../simulated-flags.ts';
import { describeUnsimulated } from '../unsimulated.ts';

interface InputLine {
  readonly number: number;
  /** The whole line, followed by its fields. */
  readonly fields: readonly string[];
}

const TOKEN = /"(?:\\.|[^"\\])*"|\/(?:\\.|[^/\\])*\/|\$?[\w.]+|[=!<>]=|!~|&&|\|\||\S|\n/g;
const NUMBER = /^[-+]?(\d+\.?\d*|\.\d+)$/;

export const awk: Program = async (process, args) => {
  const { flags, operands } = readOptions('awk', args);
  const [script = '', ...files] = operands;
  const rules = splitAt(script.match(TOKEN) ?? [], '}').flatMap((tokens) => {
    const start = [...tokens, '{'].indexOf('{');
    const when = splitAt(tokens.slice(0, start), ';', '\n');
    if (when.length > 1) refuse(script);
    if (start === tokens.length && when.length === 0) return [];
    const action = start < tokens.length ? tokens.slice(start + 1) : ['print'];
    return { when: when.flat(), statements: splitAt(action, ';', '\n') };
  });
  const phaseOf = ([first = '']: readonly string[]): string => (/^(BEGIN|END)$/.test(first) ? first : '');
  const readsInput = rules.some(({ when }) => phaseOf(when) !== 'BEGIN');
  const { text, status } = readsInput ? await readAll(process, files) : { text: '', status: 0 };
  const typed = flags.get('F')?.replaceAll('\\t', '\t') ?? ' ';
  const separator = typed.length > 1 ? new RegExp(posixToRegexSource(typed, true)) : typed;
  let output = '';
  const run = (phase: string, whole: string, number: number): void => {
    const fields = separator === ' ' || !whole ? (whole.match(/[^ \t]+/g) ?? []) : whole.split(separator);
    const line = { number, fields: [whole, ...fields] };
    for (const { when, statements } of rules) {
      if (phaseOf(when) !== phase || (!phase && when.length > 0 && !holds(when, line))) continue;
      for (const [verb = '', ...rest] of statements) {
        if (verb !== 'print') refuse(verb);
        const values = splitAt(rest, ',').map((tokens) => evaluate(tokens, line));
        output += `${rest.length > 0 ? values.join(' ') : whole}\n`;
      }
    }
  };
  const lines = linesOf(text);
  run('BEGIN', '', 0);
  for (const [index, line] of lines.entries()) run('', line, index + 1);
  run('END', lines.at(-1) ?? '', lines.length);
  return process.finish(output, status);
};

function refuse(what: string): never {
  throw new UsageError(`${describeUnsimulated(`\`${what}\``)} Use rules such as '/pattern/ {print $1}'.`);
}

/** Splits a list of tokens at the separators, and leaves out empty parts. */
function splitAt(tokens: readonly string[], ...separators: readonly string[]): string[][] {
  const parts: string[][] = [[]];
  for (const token of tokens) {
    if (separators.includes(token)) parts.push([]);
    else parts.at(-1)?.push(token);
  }
  return parts.filter((part) => part.length > 0);
}

/** Concatenates strings, numbers and fields, or calculates with integers, as in `NR % 2`. */
function evaluate(tokens: readonly string[], { number, fields }: InputLine): string {
  const isOperator = (token: string): boolean => '+-*%'.includes(token);
  const values = tokens.map((token) => {
    if (/^"./.test(token)) return printf('%b', [token.slice(1, -1).replaceAll('\\"', '"')]);
    const word = token.replace('NR', String(number)).replace('NF', String(fields.length - 1));
    if (/^\$\d+$/.test(word)) return fields[Number(word.slice(1))] ?? '';
    return NUMBER.test(word) || isOperator(word) ? word : refuse(token);
  });
  if (!tokens.some(isOperator)) return values.join('');
  if (!/^-?(0|[1-9]\d*)( [-+*] -?(0|[1-9]\d*)| % [1-9]\d*)+$/.test(values.join(' ')))
    refuse(values.join(' '));
  return String(evaluateArithmetic(values.join(' '), { get: () => '0', set: () => {} }));
}

const holds = (condition: readonly string[], line: InputLine): boolean =>
  splitAt(condition, '||').some((part) => splitAt(part, '&&').every((term) => compare(term, line)));

/** Evaluates one term of a condition, such as `NR > 1`, `$1 ~ /web/` or `!/web/`. */
function compare(tokens: readonly string[], line: InputLine): boolean {
  if (tokens[0] === '!' && tokens.length === 2) return !compare(tokens.slice(1), line);
  if (tokens[0]?.startsWith('/')) return compare(['$0', '~', ...tokens], line);
  const at = tokens.findIndex((token) => /^([=!]=|[<>]=?|!?~)$/.test(token));
  if (at < 0) return Number(evaluate(tokens, line)) !== 0;
  const [operator = '', ...rest] = tokens.slice(at);
  const left = evaluate(tokens.slice(0, at), line);
  const pattern = rest.length === 1 ? /^\/(.*)\/$/.exec(rest.join(''))?.[1] : undefined;
  if (operator.endsWith('~'))
    return (
      new RegExp(posixToRegexSource(pattern ?? evaluate(rest, line), true)).test(left) === (operator === '~')
    );
  const right = evaluate(rest, line);
  const isNumeric = NUMBER.test(left) && NUMBER.test(right) && !tokens.some((token) => token.startsWith('"'));
  const order = isNumeric ? Number(left) - Number(right) : Number(left > right) - Number(left < right);
  return operator === '!=' ? order !== 0 : operator.includes(order === 0 ? '=' : order < 0 ? '<' : '>');
}
