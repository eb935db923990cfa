/**
 * Evaluates a type-checked CEL expression, and tracks its cost. As in Kubernetes, constants are folded and
 * `has` costs nothing.
 * Source: interpreter/{planner,interpretable,attributes,runtimecost}.go, cel-go 0.26.0.
 */
import type { Call, Comprehension, Expression, ListElement, NodeOf } from './ast.ts';
import { type CelType, namedTypes } from './cel-type.ts';
import type { CheckedExpression } from './check.ts';
import { callCost, LIST_COST, MAP_COST, PER_CALL_LIMIT, STRUCT_COST } from './cost.ts';
import type { Environment } from './environment.ts';
import { compileRegex } from './library/regex.ts';
import type { Overload } from './overload.ts';
import {
  CelError,
  CelMap,
  type CelValue,
  formatForError,
  isEqual,
  noSuchKey,
  noSuchOverload,
  Optional,
  TypeValue,
  typeOf,
  Uint,
} from './values.ts';

/** Looks up a variable's value by name. Returns undefined if the variable isn't set. */
export type Activation = (name: string) => CelValue | undefined;

export interface Evaluation {
  /** The result, which is a CelError if the evaluation failed. */
  readonly value: CelValue;
  readonly cost: number;
}

export interface Program {
  evaluate(activation: Activation): Evaluation;
}

/** Plans how to run an expression. Throws a CelError if a constant part can't be computed. */
export function createProgram(checked: CheckedExpression, environment: Environment): Program {
  const step = new Planner(checked, environment).plan(checked.expression);
  return {
    evaluate(activation) {
      const run = new Evaluator(activation);
      try {
        return { value: step.run(run), cost: run.cost };
      } catch (error) {
        if (!(error instanceof CostExceeded)) throw error;
        const value = new CelError('operation cancelled: actual cost limit exceeded');
        return { value, cost: run.cost };
      }
    },
  };
}

class CostExceeded extends Error {}

class Evaluator {
  cost = 0;
  /** Looks up a variable. A comprehension temporarily replaces this function to add its loop variables. */
  resolve: Activation;

  constructor(activation: Activation) {
    this.resolve = activation;
  }

  spend(cost: number): void {
    this.cost += cost;
    if (this.cost > PER_CALL_LIMIT) throw new CostExceeded();
  }

  inScope(scope: Activation, step: Step): CelValue {
    const current = this.resolve;
    this.resolve = scope;
    const value = step.run(this);
    this.resolve = current;
    return value;
  }
}

type Compute = (run: Evaluator) => CelValue;

/** A node of the syntax tree, compiled into a function. */
interface Step {
  readonly run: Compute;
  /** The step's value, if it's a constant. */
  readonly constant?: CelValue;
  /** The attribute that the step reads, if any. A following `.field` or `[index]` extends it. */
  readonly attribute?: Attribute;
}

/** An element of a list, or the value of an entry or a field. An optional item that's empty gives undefined. */
type Item = Pick<Step, 'constant'> & { run(run: Evaluator): CelValue | undefined };

/** A variable or value, followed by any number of field selections and indexes, as in `a.b[0]`. */
interface Attribute {
  readonly resolve: Compute;
  with(qualifier: Qualifier): Attribute;
  /** Whether the attribute is exempt from the usual read cost of 1. Only the result of `?:` is. */
  readonly isFree: boolean;
}

/** One `.field` or `[index]` in an attribute. */
interface Qualifier {
  readonly isOptional: boolean;
  readonly testOnly?: boolean;
  readonly key: Compute;
}

const constant = (value: CelValue): Step => ({ constant: value, run: () => value });

const attributeStep = (attribute: Attribute): Step => ({
  attribute,
  run(run) {
    const value = attribute.resolve(run);
    if (!attribute.isFree) run.spend(1);
    return value;
  },
});

const attributeOf = (step: Step): Attribute => step.attribute ?? createAttribute(step.run);

/** Computes a step without the cost of 1 for reading an attribute. */
const uncharged = (step: Step): Compute => step.attribute?.resolve ?? step.run;

/** The functions whose second argument is a regular expression. */
const regexFunctions = new Set(['matches', 'find', 'findAll']);

const conversions = new Set('bool bytes double duration dyn int string timestamp type uint'.split(' '));

function checkPattern(pattern: string): void {
  try {
    compileRegex(pattern);
  } catch (error) {
    throw new CelError(error instanceof Error ? error.message : String(error));
  }
}

class Planner {
  readonly #checked: CheckedExpression;
  readonly #environment: Environment;

  constructor(checked: CheckedExpression, environment: Environment) {
    this.#checked = checked;
    this.#environment = environment;
  }

  plan(expression: Expression): Step {
    switch (expression.kind) {
      case 'literal':
        return constant(expression.value);
      case 'ident':
        return this.#planName(expression.id, expression.name);
      case 'select':
        return this.#select(expression);
      case 'call':
        return this.#call(expression);
      case 'list':
        return this.#list(expression);
      case 'map':
        return this.#map(expression);
      case 'struct':
        return this.#struct(expression);
      case 'comprehension':
        return this.#comprehension(expression);
    }
  }

  #planName(id: number, text: string): Step {
    const name = this.#checked.names.get(id) ?? text;
    if (this.#checked.types.get(id)?.kind === 'type') {
      const type = namedTypes[name];
      if (type) return constant(new TypeValue(type));
      if (this.#environment.structs.has(name)) throw new CelError(`reference to undefined type: ${name}`);
    }
    const variable: Compute = (run) => {
      const value = run.resolve(name);
      return value === undefined ? new CelError(`no such attribute(s): ${name}`) : value;
    };
    return attributeStep(createAttribute(variable));
  }

  #select(select: NodeOf<'select'>): Step {
    if (this.#checked.names.has(select.id)) return this.#planName(select.id, '');
    const { operand, field, testOnly } = select;
    const tested = attributeOf(this.plan(operand)).with({ isOptional: false, testOnly, key: () => field });
    if (!testOnly) return attributeStep(tested);
    return {
      run(run) {
        const value = tested.resolve(run);
        return value instanceof Optional ? value.value !== undefined : value;
      },
    };
  }

  #call(call: Call): Step {
    const { name, target } = call;
    const args = call.args.map((arg) => this.plan(arg));
    switch (name) {
      case '_[_]':
        return indexStep(args as [Step, Step], false);
      case '_[?_]':
      case '_?._':
        return indexStep(args as [Step, Step], true);
      case '_?_:_':
        return conditional(args as [Step, Step, Step]);
      case '_&&_':
        return logical(args, false);
      case '_||_':
        return logical(args, true);
      case '@not_strictly_false':
        return {
          run(run) {
            const value = (args[0] as Step).run(run);
            run.spend(1);
            return value !== false;
          },
        };
    }
    const overloads = this.#checked.overloads.get(call.id) ?? [];
    const isMember = overloads[0]?.isMember ?? target !== undefined;
    const steps = isMember && target ? [this.plan(target), ...args] : args;
    if (isMember && (name === 'or' || name === 'orValue')) return optionalOr(name, steps as [Step, Step]);
    return this.#foldConstants(overloads, steps) ?? this.#planOverloadCall(overloads, steps);
  }

  #planOverloadCall(overloads: readonly Overload[], steps: readonly Step[]): Step {
    const [first] = overloads as [Overload];
    const id = overloads.length === 1 ? first.id : '';
    return {
      run(run) {
        const args = steps.map((step) => step.run(run));
        const failed = args.find((arg) => arg instanceof CelError);
        const result = failed ?? invoke(overloads, args);
        run.spend(callCost(first.name, id, args, result));
        return result;
      },
    };
  }

  /**
   * Optimizes a call with constant arguments, or returns undefined. `int('1')` is computed in advance, and
   * the `in` of `x in [1, 2]` costs nothing. Throws a CelError for an invalid constant, such as a bad regex.
   */
  #foldConstants(overloads: readonly Overload[], steps: readonly Step[]): Step | undefined {
    const [first] = overloads as [Overload];
    const [argument, list] = steps;
    if (regexFunctions.has(first.name) && typeof list?.constant === 'string') checkPattern(list.constant);
    if (steps.length === 1 && conversions.has(first.name) && argument?.constant !== undefined) {
      const value = invoke(overloads, [argument.constant]);
      if (value instanceof CelError) throw value;
      return constant(value);
    }
    const all = list?.constant;
    const isMembership = first.id === 'in_list' && overloads.length === 1 && Array.isArray(all);
    if (!isMembership || !all.every(isHashable)) return undefined;
    if (all.length === 0) return constant(false);
    return {
      run(run) {
        const value = (argument as Step).run(run);
        if (value instanceof CelError) return value;
        return all.some((each) => isEqual(each, value));
      },
    };
  }

  #list({ elements }: NodeOf<'list'>): Step {
    const items = elements.map((element) => this.#item(element, 'list element'));
    return literal(items, LIST_COST, (run) => {
      const values: CelValue[] = [];
      for (const item of items) {
        const value = item.run(run);
        if (value instanceof CelError) return value;
        if (value !== undefined) values.push(value);
      }
      return values;
    });
  }

  #map({ entries }: NodeOf<'map'>): Step {
    const items = entries.map((entry) => [this.plan(entry.key), this.#item(entry, 'map entry')] as const);
    return literal(items.flat(), MAP_COST, (run) => {
      const pairs: [CelValue, CelValue][] = [];
      for (const [keyStep, item] of items) {
        const key = keyStep.run(run);
        if (key instanceof CelError) return key;
        const value = item.run(run);
        if (value instanceof CelError) return value;
        if (value !== undefined) pairs.push([key, value]);
      }
      return CelMap.of(pairs);
    });
  }

  #struct({ id, type, fields }: NodeOf<'struct'>): Step {
    const name = this.#checked.names.get(id) ?? type;
    const items = fields.map((field) => [field.name, this.#item(field, 'field')] as const);
    const { structs } = this.#environment;
    return {
      run(run) {
        const values = new Map<string, CelValue>();
        for (const [field, item] of items) {
          const value = item.run(run);
          if (value instanceof CelError) return value;
          if (value !== undefined) values.set(field, value);
        }
        run.spend(STRUCT_COST);
        return structs.make(name, values);
      },
    };
  }

  #item({ optional, value }: ListElement, what: string): Item {
    const step = this.plan(value);
    return optional ? { ...step, run: (run) => unwrapOptionalValue(step.run(run), what) } : step;
  }

  #comprehension(comprehension: Comprehension): Step {
    const { accumulator, variable, variable2 } = comprehension;
    const range = this.plan(comprehension.range);
    const init = this.plan(comprehension.init);
    const condition = this.plan(comprehension.condition);
    const step = this.plan(comprehension.step);
    const result = this.plan(comprehension.result);
    return {
      run(run) {
        const iterated = range.run(run);
        if (iterated instanceof CelError) return iterated;
        const items = itemsOf(iterated, variable2 !== undefined);
        if (items instanceof CelError) return items;
        const outer = run.resolve;
        let accumulated: CelValue | undefined;
        let item: (typeof items)[number] | undefined;
        run.resolve = (name) => {
          if (name === accumulator) {
            // The initial value is only computed, and paid for, when it's first read.
            if (accumulated === undefined) accumulated = run.inScope(outer, init);
            return accumulated;
          }
          if (item && name === variable) return item[0];
          return item && name === variable2 ? item[1] : outer(name);
        };
        for (item of items) {
          if (condition.run(run) === false) break;
          accumulated = step.run(run);
        }
        item = undefined;
        const value = result.run(run);
        run.resolve = outer;
        return value;
      },
    };
  }
}

function indexStep([operand, index]: [Step, Step], isOptional: boolean): Step {
  return attributeStep(attributeOf(operand).with({ isOptional, key: uncharged(index) }));
}

function conditional([condition, whenTrue, whenFalse]: [Step, Step, Step]): Step {
  const chosen: Compute = (run) => {
    const value = condition.run(run);
    if (value instanceof CelError) return value;
    return typeof value === 'boolean' ? uncharged(value ? whenTrue : whenFalse)(run) : noSuchOverload;
  };
  return attributeStep(createAttribute(chosen, true));
}

/** The values of the loop variables in each round of a comprehension. */
function itemsOf(
  value: CelValue,
  hasTwoVariables: boolean,
): readonly (readonly [CelValue, CelValue])[] | CelError {
  if (Array.isArray(value))
    return value.map((each: CelValue, index) => (hasTwoVariables ? [BigInt(index), each] : [each, null]));
  if (value instanceof CelMap)
    return hasTwoVariables ? value.pairs() : Array.from(value.entries.keys(), (key) => [key, null]);
  const type = goTypes[typeOf(value).kind] ?? 'types.Object';
  return new CelError(`got '${type}', expected iterable type`);
}

const goTypes: Partial<Record<CelType['kind'], string>> = {
  bool: 'types.Bool',
  bytes: 'types.Bytes',
  double: 'types.Double',
  duration: 'types.Duration',
  int: 'types.Int',
  null: 'types.Null',
  string: 'types.String',
  timestamp: 'types.Timestamp',
  uint: 'types.Uint',
};

/** The step for a list or map literal. A constant literal is built once and costs nothing. */
function literal(parts: readonly Item[], cost: number, build: Compute): Step {
  if (parts.every((part) => part.constant !== undefined)) {
    const value = build(new Evaluator(() => undefined));
    if (!(value instanceof CelError)) return constant(value);
  }
  return {
    run(run) {
      const value = build(run);
      run.spend(cost);
      return value;
    },
  };
}

/** The value inside an optional, or undefined if the optional is empty. */
function unwrapOptionalValue(value: CelValue, what: string): CelValue | undefined {
  if (value instanceof CelError) return value;
  if (value instanceof Optional) return value.value;
  return new CelError(`cannot initialize optional ${what} from non-optional value ${formatForError(value)}`);
}

const isHashable = (value: CelValue): boolean =>
  ['string', 'bigint', 'number', 'boolean'].includes(typeof value) || value instanceof Uint;

/** Builds the step for `&&` (`decisive` is false) or `||` (true). A decisive operand overrides any error. */
function logical(args: readonly Step[], decisive: boolean): Step {
  return {
    run(run) {
      let failed: CelError | undefined;
      for (const arg of args) {
        const value = arg.run(run);
        if (value === decisive) return decisive;
        if (value instanceof CelError) failed ??= value;
        else if (typeof value !== 'boolean') failed ??= noSuchOverload;
      }
      return failed ?? !decisive;
    },
  };
}

/** Builds the step for `a.or(b)` or `a.orValue(b)`, which only evaluate `b` if `a` is empty. */
function optionalOr(name: 'or' | 'orValue', [target, other]: [Step, Step]): Step {
  return {
    run(run) {
      const value = target.run(run);
      if (!(value instanceof Optional)) return value;
      if (value.value === undefined) return other.run(run);
      return name === 'or' ? value : value.value;
    },
  };
}

/** Calls the first overload that accepts the arguments. */
function invoke(overloads: readonly Overload[], args: readonly CelValue[]): CelValue {
  const overload = overloads.find((each) =>
    each.args.every((type, index) => matchesType(type, args[index] ?? null)),
  );
  if (overload) return overload.call(...args);
  const [{ name }] = overloads as [Overload];
  const supportedTypes = operands[name];
  if (selfCheckingFunctions.has(name) || (supportedTypes && overloads.length === 1)) return noSuchOverload;
  if (supportedTypes)
    return supportedTypes.includes(typeOf(args[0] ?? null).kind) ? noSuchOverload : notFound(name);
  return notFound(`${name}(${args.map((arg) => typeOf(arg).name).join(', ')})`);
}

const notFound = (what: string): CelError => new CelError(`no such overload: ${what}`);

/** These functions check their own operands, so their "no such overload" error has no details. */
const selfCheckingFunctions = new Set(['contains', 'startsWith', 'endsWith', 'matches', '!_', '-_', '@in']);

const numeric = ['double', 'int', 'uint'];
const ordered = [...numeric, 'bool', 'bytes', 'duration', 'string', 'timestamp'];
/** The types that support each operator. With any other left operand, the error names the operator. */
const operands: Readonly<Record<string, readonly string[]>> = {
  '_+_': [...numeric, 'bytes', 'duration', 'list', 'string', 'timestamp'],
  '_-_': [...numeric, 'duration', 'timestamp'],
  '_*_': numeric,
  '_/_': numeric,
  '_%_': ['int', 'uint'],
  '_<_': ordered,
  '_<=_': ordered,
  '_>_': ordered,
  '_>=_': ordered,
  size: [],
  sort: [],
};

/** Whether a value has the given type. Only checks a list's first element, or a map's first key. */
function matchesType(type: CelType, value: CelValue): boolean {
  switch (type.kind) {
    case 'dyn':
    case 'param':
      return true;
    case 'list':
      return (
        Array.isArray(value) && (value.length === 0 || matchesType(type.parameters[0] as CelType, value[0]))
      );
    case 'map': {
      if (!(value instanceof CelMap)) return false;
      for (const key of value.entries.keys()) return matchesType(type.parameters[0] as CelType, key);
      return true;
    }
    default:
      return typeOf(value).name === type.name;
  }
}

function createAttribute(base: Compute, isFree = false, qualifiers: readonly Qualifier[] = []): Attribute {
  return {
    isFree,
    with: (qualifier) => createAttribute(base, isFree, [...qualifiers, qualifier]),
    resolve(run) {
      let value = base(run);
      if (value instanceof CelError || qualifiers.length === 0) return value;
      let isOptional = value instanceof Optional;
      if (value instanceof Optional) {
        if (value.value === undefined) return value;
        value = value.value;
      }
      for (const qualifier of qualifiers) {
        isOptional ||= qualifier.isOptional;
        const key = qualifier.key(run);
        if (key instanceof CelError) return key;
        const member = lookUpMember(value, key, isOptional || qualifier.testOnly === true);
        if (member !== undefined || qualifier.testOnly) run.spend(1);
        if (member instanceof CelError) return member;
        if (qualifier.testOnly)
          return member instanceof Optional ? member.value !== undefined : member !== undefined;
        if (member === undefined) return Optional.none;
        value = member;
      }
      return isOptional ? Optional.of(value) : value;
    },
  };
}

/** The value at a key or an index. A missing value is an error, or undefined if `mayBeMissing` is true. */
function lookUpMember(value: CelValue, key: CelValue, mayBeMissing: boolean): CelValue | undefined {
  if (value instanceof CelMap) {
    const member = value.entries.get(key);
    if (member !== undefined || mayBeMissing) return member;
    // An unset field of a struct literal is null.
    return value.type.kind === 'struct' ? null : noSuchKey(key);
  }
  if (Array.isArray(value)) {
    const index = indexOf(key);
    if (index === undefined)
      return mayBeMissing ? undefined : new CelError(`unsupported index type '${typeOf(key).name}' in list`);
    const member = index < 0 ? undefined : value[index];
    return member === undefined && !mayBeMissing
      ? new CelError(`index out of bounds: ${formatForError(key)}`)
      : member;
  }
  return mayBeMissing ? undefined : noSuchKey(key);
}

function indexOf(key: CelValue): number | undefined {
  if (typeof key === 'bigint') return Number(key);
  return typeof key === 'number' && Number.isInteger(key) ? key : undefined;
}
