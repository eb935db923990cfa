/** Runs jq's filters. Source: the manual of jq 1.7. */
import { definitions } from './jq-definitions.ts';
import { add, checkStringInput, describeValue, functions, keysOf, list } from './jq-functions.ts';
import { assignments, identity, type JqFilter } from './jq-parser.ts';
import { field, LENGTH_MAX, type Path, valueAt, withoutPaths, withValueAt } from './jq-paths.ts';
import { compare, type Json, textOf, typeOf } from './jq-values.ts';

/**
 * The names in scope: each `$variable`, and the arguments `f` and `g` of a function from jq-definitions.ts.
 */
type Variables = Readonly<Record<string, Json | Bound>>;

/** A closure: a filter with the variables in its scope. */
interface Bound {
  readonly filter: JqFilter;
  readonly variables: Variables;
}

type Call = Extract<JqFilter, { kind: 'call' }>;
type Binary = Extract<JqFilter, { kind: 'binary' }>;

export const isTrue = (value: Json): boolean => value !== false && value !== null && value !== undefined;

/** Runs a filter on one input, and returns all its outputs. */
export function runFilter(filter: JqFilter, input: Json, variables: Variables): Json[] {
  const of = (inner: JqFilter, value = input): Json[] => runFilter(inner, value, variables);
  switch (filter.kind) {
    case 'identity':
      return [input];
    case 'recurse':
      return recursed(input);
    case 'literal':
      return [filter.value];
    case 'variable':
      if (!(filter.name in variables)) throw new Error(`${filter.name} is not defined`);
      return [variables[filter.name]];
    case 'negate':
      return of(filter.of).map((value) => -(value as number));
    case 'list':
      return [of(filter.of)];
    case 'each':
      return of(filter.of).flatMap(list);
    case 'try':
      try {
        return of(filter.of);
      } catch (error) {
        return filter.handler ? of(filter.handler, (error as Error).message) : [];
      }
    case 'reduce':
      return of(filter.start).map((start) =>
        of(filter.source).reduce(
          (sum, item) => runFilter(filter.step, sum, { ...variables, [filter.name]: item }).at(-1) ?? null,
          start,
        ),
      );
    case 'text': {
      const format = functions[filter.format] ?? textOf;
      return filter.parts.reduce<Json[]>(
        (texts, part) =>
          texts.flatMap((text) =>
            typeof part === 'string' ? `${text}${part}` : of(part).map((value) => `${text}${format(value)}`),
          ),
        [''],
      );
    }
    case 'field':
      return of(filter.of).flatMap((value) => of(filter.key).map((key) => field(value, key)));
    case 'slice': {
      const [from] = filter.from ? of(filter.from) : [0];
      const [to] = filter.to ? of(filter.to) : [undefined];
      return of(filter.of).map((value) =>
        Array.isArray(value) || typeof value === 'string'
          ? value.slice(Number(from), to === undefined ? undefined : Number(to))
          : field(value, {}),
      );
    }
    case 'object':
      return filter.entries.reduce<Json[]>(
        (objects, [key, value]) =>
          objects.flatMap((object) =>
            of(key).flatMap((name) =>
              of(value).map((each) => ({ ...(object as object), [String(name)]: each ?? null })),
            ),
          ),
        [{}],
      );
    case 'if':
      return of(filter.condition).flatMap((value) => of(isTrue(value) ? filter.then : filter.otherwise));
    case 'bind':
      return of(filter.value).flatMap((value) =>
        runFilter(filter.body, input, { ...variables, [filter.name]: value }),
      );
    case 'binary':
      return assignments.includes(filter.operator)
        ? runAssignment(filter, input, variables)
        : binary(filter, of);
    case 'call': {
      if (filter.name === 'path' && filter.args[0]) return pathsOf(filter.args[0], input, variables);
      const bound = resolveCall(filter, variables);
      return bound
        ? runFilter(bound.filter, input, bound.variables)
        : call(filter.name, filter.args, input, of);
    }
  }
}

/**
 * Resolves a call to a function from jq-definitions.ts, or to one of its arguments. Returns undefined for
 * other calls.
 */
function resolveCall({ name, args }: Call, variables: Variables): Bound | undefined {
  if (Object.hasOwn(variables, name)) return variables[name] as Bound;
  const filter = definitions.get(`${name}/${args.length}`);
  if (!filter) return undefined;
  const [f, g] = args.map((arg) => ({ filter: arg, variables }));
  return { filter, variables: { $ENV: variables.$ENV, f, g } };
}

/** Returns the paths of the values that a filter selects, like jq's `path(f)`. */
function pathsOf(filter: JqFilter, input: Json, variables: Variables): Path[] {
  const pathsInInput = (inner: JqFilter): Path[] => pathsOf(inner, input, variables);
  const below = (paths: readonly Path[], more: (value: Json) => readonly Path[]): Path[] =>
    paths.flatMap((path) => more(valueAt(input, path)).map((rest) => [...path, ...rest]));
  const children = (value: Json): Path[] => (list(value).length > 0 ? keysOf(value).map((key) => [key]) : []);
  switch (filter.kind) {
    case 'identity':
      return [[]];
    case 'recurse': {
      const inner = typeof input === 'object' && input !== null ? children(input) : [];
      return [[], ...below(inner, (value) => pathsOf(filter, value, variables))];
    }
    case 'field': {
      const keys = runFilter(filter.key, input, variables);
      return below(pathsInInput(filter.of), (value) =>
        keys.filter((key) => field(value, key) !== undefined).map((key) => [key]),
      );
    }
    case 'each':
      return below(pathsInInput(filter.of), children);
    case 'try':
      try {
        return pathsInInput(filter.of);
      } catch {
        return [];
      }
    case 'if':
      return runFilter(filter.condition, input, variables).flatMap((value) =>
        pathsInInput(isTrue(value) ? filter.then : filter.otherwise),
      );
    case 'binary':
      if (filter.operator === ',') return [...pathsInInput(filter.left), ...pathsInInput(filter.right)];
      if (filter.operator === '|')
        return below(pathsInInput(filter.left), (value) => pathsOf(filter.right, value, variables));
      break;
    case 'call': {
      const bound = resolveCall(filter, variables);
      if (bound) return pathsOf(bound.filter, input, bound.variables);
      if (/^(select|empty)$/.test(filter.name)) return runFilter(filter, input, variables).map(() => []);
    }
  }
  const [result = null] = runFilter(filter, input, variables);
  throw new Error(`Invalid path expression with result ${JSON.stringify(result)}`);
}

/**
 * Runs an assignment. With `|=`, the right side's input is each old value. With other operators, it's the
 * whole input.
 */
function runAssignment({ operator, left, right }: Binary, input: Json, variables: Variables): Json[] {
  const paths = pathsOf(left, input, variables);
  const changed = (change: (old: Json) => Json): Json => {
    const removed: Path[] = [];
    const whole = paths.reduce((value, path) => {
      const next = change(valueAt(value, path));
      if (next === undefined) removed.push(path);
      return withValueAt(value, path, next ?? null);
    }, input);
    return withoutPaths(whole, removed);
  };
  if (operator === '|=') return [changed((old) => runFilter(right, old, variables)[0])];
  return runFilter(right, input, variables).map((value) =>
    changed((old) => {
      if (operator === '//=') return isTrue(old) ? old : value;
      return operator === '=' ? value : applyOperator(operator.slice(0, -1), old, value);
    }),
  );
}

const recursed = (value: Json): Json[] =>
  typeof value === 'object' && value !== null ? [value, ...list(value).flatMap(recursed)] : [value];

type RunFilter = (filter: JqFilter, value?: Json) => Json[];

function binary({ operator, left, right }: Binary, of: RunFilter): Json[] {
  if (operator === '|') return of(left).flatMap((value) => of(right, value));
  if (operator === ',') return [...of(left), ...of(right)];
  if (operator === '//') {
    const truthy = of({ kind: 'try', of: left }).filter(isTrue);
    return truthy.length > 0 ? truthy : of(right);
  }
  return of(left).flatMap((a) => {
    if (operator === 'and' && !isTrue(a)) return [false];
    if (operator === 'or' && isTrue(a)) return [true];
    return of(right).map((b) => applyOperator(operator, a, b));
  });
}

function applyOperator(operator: string, a: Json, b: Json): Json {
  switch (operator) {
    case 'and':
    case 'or':
      return isTrue(b);
    case '==':
      return compare(a, b) === 0;
    case '!=':
      return compare(a, b) !== 0;
    case '<':
      return compare(a, b) < 0;
    case '<=':
      return compare(a, b) <= 0;
    case '>':
      return compare(a, b) > 0;
    case '>=':
      return compare(a, b) >= 0;
    case '+':
      return add(a, b);
    case '-':
      if (Array.isArray(a) && Array.isArray(b))
        return a.filter((item) => b.every((other) => compare(item, other) !== 0));
      break;
    case '*':
      if (typeOf(a) === 'object' && typeOf(b) === 'object') return deepMerge(a, b);
      break;
    case '/':
      if (typeof a === 'string' && typeof b === 'string') return a.split(b);
  }
  if (typeof a !== 'number' || typeof b !== 'number')
    throw new Error(`${describeValue(a)} and ${describeValue(b)} cannot be calculated with ${operator}`);
  if (operator === '-') return a - b;
  if (operator === '*') return a * b;
  return operator === '/' ? a / b : a % b;
}

const deepMerge = (a: Json, b: Json): Json =>
  typeOf(a) === 'object' && typeOf(b) === 'object'
    ? keysOf(b).reduce((sum, key) => withValueAt(sum, [key], deepMerge(field(a, key), field(b, key))), a)
    : b;

/**
 * Calls a built-in function. Those that take filters are handled here, and the rest are in jq-functions.ts.
 */
function call(name: string, args: readonly JqFilter[], input: Json, of: RunFilter): Json[] {
  const [filter = identity] = args;
  const keyed = (): { readonly item: Json; readonly key: Json }[] =>
    list(input)
      .map((item) => ({ item, key: of(filter, item) }))
      .sort((a, b) => compare(a.key, b.key));
  switch (`${name}/${args.length}`) {
    case 'empty/0':
      return [];
    case 'error/1':
      throw new Error(textOf(of(filter)[0]));
    case 'select/1':
      return of(filter).flatMap((value) => (isTrue(value) ? [input] : []));
    case 'range/2': {
      const [from = 0, to = 0] = args.map((arg) => Number(of(arg)[0]));
      if (to - from > LENGTH_MAX) throw new Error(`a range can have at most ${LENGTH_MAX} numbers here`);
      return Array.from({ length: Math.ceil(to - from) }, (_, index) => from + index);
    }
    case 'sort_by/1':
      return [keyed().map(({ item }) => item)];
    case 'group_by/1': {
      const groups: { key: Json; items: Json[] }[] = [];
      for (const { item, key } of keyed()) {
        const last = groups.at(-1);
        if (last && compare(last.key, key) === 0) last.items.push(item);
        else groups.push({ key, items: [item] });
      }
      return [groups.map(({ items }) => items)];
    }
    case 'min_by/1':
      return [keyed()[0]?.item ?? null];
    case 'max_by/1':
      return [keyed().at(-1)?.item ?? null];
  }
  const builtin = Object.hasOwn(functions, name) ? functions[name] : undefined;
  const [least, most] = [(builtin?.length ?? 1) - 1, (builtin?.length ?? 1) - (name === 'test' ? 0 : 1)];
  if (!builtin || args.length < least || args.length > most)
    throw new Error(`${name}/${args.length} is not defined`);
  return args
    .reduce<Json[][]>(
      (lists, arg) => lists.flatMap((values) => of(arg).map((value) => [...values, value])),
      [[]],
    )
    .map((values) => builtin(checkStringInput(name, input), ...values));
}
