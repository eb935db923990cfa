/** What can be wrong with a mystery that's valid YAML, in words for its author. */
import type * as z from 'zod';
import { nearest } from '../../engine/api/validation/spelling.ts';
import { A_DURATION, type Goal, type Mystery, mysteryJsonSchema } from './format.ts';
import { NAME_CHARS_MAX } from './limits.ts';
import { placeholder } from './variant.ts';

type Path = readonly PropertyKey[];

export interface Mistake {
  readonly path: Path;
  readonly message: string;
}

const kinds: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'a set of fields',
  record: 'a set of fields',
};

function pathWords(path: Path): string {
  const [field, last] = [path.findLast((key) => typeof key === 'string'), path.at(-1)];
  if (field === undefined) return 'A mystery';
  return typeof last === 'number' ? `Item ${last + 1} of “${field}”` : `“${field}”`;
}

const at = (path: Path, words: string): Mistake => ({ path, message: `${pathWords(path)} ${words}` });

export const mistakesIn = (issues: readonly z.core.$ZodIssue[], parent: Path = []): Mistake[] =>
  issues
    // A value of the wrong type can also be too long, which only confuses.
    .filter((issue) => !issues.some((other) => other !== issue && isWrongTypeAt(other, issue.path)))
    .flatMap((issue) => mistakesOf(issue, [...parent, ...issue.path]));

const isWrongTypeAt = (issue: z.core.$ZodIssue, path: Path): boolean =>
  issue.code === 'invalid_type' && issue.path.join() === path.join();

function mistakesOf(issue: z.core.$ZodIssue, path: Path): Mistake[] {
  if (issue.input === undefined && (issue.code === 'invalid_type' || issue.code === 'invalid_value'))
    return [at(path, 'is missing.')];
  switch (issue.code) {
    case 'invalid_type':
      return [wrongType(path, [issue.expected], issue.input)];
    case 'invalid_value':
      if (issue.values.some((value) => String(value) === issue.input))
        return [at(path, `should be ${issue.input}, without quotes.`)];
      return [at(path, `should be ${issue.values.length > 1 ? 'one of ' : ''}${issue.values.join(', ')}.`)];
    case 'unrecognized_keys':
      return issue.keys.map((key) => unknownField(path, key));
    case 'invalid_key':
      return [at(path, 'can’t be a name. Start with a letter, and use up to 30 letters, digits and dashes.')];
    case 'too_big':
      return [at(path, `can ${amount(issue.origin, `at most ${issue.maximum}`)}.`)];
    case 'too_small':
      return [at(path, issue.origin === 'number' ? `should be at least ${issue.minimum}.` : 'is empty.')];
    case 'invalid_union':
      return mistakesInUnion(issue.errors, path, issue.input);
    default:
      return [at(path, `${issue.message}.`)];
  }
}

const amount = (origin: string, limit: string): string =>
  origin === 'array'
    ? `have ${limit} items`
    : origin === 'string'
      ? `have ${limit} characters`
      : `be ${limit}`;

function wrongType(path: Path, expected: readonly string[], input: unknown): Mistake {
  if (input === null) return at(path, 'is empty.');
  const wanted = [...new Set(expected.map((kind) => kinds[kind] ?? kind))].join(' or ');
  if (path.at(-1) === 'manifests')
    return at(path, 'should be text. Write “manifests: |”, and indent them below it.');
  if (path.length === 1 && (path[0] === 'wait' || path[0] === 'patience')) return at(path, `${A_DURATION}.`);
  if (wanted === kinds['array'] && typeof input === 'string')
    return at(path, 'should be a list. Put each item on a line of its own, after a dash.');
  const quote = expected.includes('string') && !Array.isArray(input) ? ' Put it in quotes.' : '';
  return at(path, `should be ${wanted}.${quote}`);
}

/** Reports the alternative that the author came closest to. */
function mistakesInUnion(alternatives: readonly z.core.$ZodIssue[][], path: Path, input: unknown): Mistake[] {
  const expectedBy = ([first]: readonly z.core.$ZodIssue[]): string[] => {
    if (!first || first.path.length > 0) return [];
    if (first.code === 'invalid_union') return first.errors.flatMap(expectedBy);
    return first.code === 'invalid_type' ? [first.expected] : [];
  };
  // A command with a colon and a space in it is read as a field.
  if (Object.keys(Object(input)).some((key) => key.includes(' ')))
    return [wrongType(path, ['string'], input)];
  const [closest] = alternatives
    .filter((issues) => expectedBy(issues).length === 0)
    .sort((a, b) => a.length - b.length);
  return closest ? mistakesIn(closest, path) : [wrongType(path, alternatives.flatMap(expectedBy), input)];
}

interface SchemaPart {
  readonly properties?: Readonly<Record<string, SchemaPart>>;
  readonly items?: SchemaPart;
  readonly anyOf?: readonly SchemaPart[];
}

let schema: SchemaPart | undefined;

function fieldsAt(part: SchemaPart | undefined, path: Path): string[] {
  if (part?.anyOf) return part.anyOf.flatMap((each) => fieldsAt(each, path));
  const [key, ...rest] = path;
  if (!part || key === undefined) return Object.keys(part?.properties ?? {});
  return fieldsAt(typeof key === 'number' ? part.items : part.properties?.[String(key)], rest);
}

function unknownField(path: Path, key: string): Mistake {
  schema ??= mysteryJsonSchema();
  const fields = fieldsAt(schema, path);
  const shown = key.slice(0, 60);
  const meant = nearest(shown, fields);
  const advice = meant ? `Did you mean “${meant}”?` : `The fields here are ${fields.join(', ')}.`;
  return { path: [...path, key], message: `There’s no field “${shown}”. ${advice}` };
}

/** What a schema can't say. */
export function mistakesBetweenFields(mystery: Mystery): Mistake[] {
  return [
    ...mystery.goal.flatMap((goal, index) => mistakesInGoal(goal, ['goal', index])),
    ...mistakesInNames(mystery),
    ...(mystery.title.match(placeholder)?.some((name) => Object.hasOwn(mystery.names, name.slice(1, -1)))
      ? [at(['title'], 'is the same for every seed, so it can’t use a name.')]
      : []),
  ];
}

function mistakesInGoal(goal: Goal, path: Path): Mistake[] {
  if ((goal.object === undefined) === (goal.request === undefined))
    return [at(path, 'needs either “object” or “request”.')];
  const [fields, needed] = goal.object
    ? [['prints', 'fails'], 'request']
    : [['count', 'ready', 'has', 'always', 'unchanged'], 'object'];
  return fields
    .filter((field) => field in goal)
    .map((field) => at([...path, field], `only works with “${needed}”.`));
}

/** A cause only replaces values, and a value only uses earlier names. So every seed has a value for every name. */
function mistakesInNames({ names, causes, ...others }: Mystery): Mistake[] {
  const mistakes: Mistake[] = [];
  const declared = Object.keys(names);
  const sources = [
    { names, path: ['names'] },
    ...causes.map((cause, index) => ({ names: cause.names, path: ['causes', index, 'names'] })),
  ];
  for (const { names: own, path } of sources)
    for (const name of Object.keys(own).filter((each) => !declared.includes(each)))
      mistakes.push(at([...path, name], 'also needs a value in the mystery’s own “names”.'));

  const longest = new Map<string, number>();
  for (const name of declared) {
    let length = 0;
    for (const { names: own, path } of sources)
      for (const value of Object.hasOwn(own, name) ? [own[name]].flat().map(String) : []) {
        const used = [...value.matchAll(placeholder)].map(([, each = '']) => each);
        const later = used.find((each) => declared.includes(each) && !longest.has(each));
        const filled = used.reduce((sum, each) => sum + (longest.get(each) ?? 0), value.length);
        if (later)
          mistakes.push(at([...path, name], `uses <${later}>, which has to come before it in “names”.`));
        if (filled > NAME_CHARS_MAX)
          mistakes.push(at([...path, name], `can have at most ${NAME_CHARS_MAX} characters.`));
        else length = Math.max(length, filled);
      }
    longest.set(name, length);
  }
  return mistakes.length > 0 ? mistakes : misspelledNames({ ...others, causes }, declared, []);
}

/** Other words in angle brackets stay as they are, since kubectl prints `<none>` and pages have HTML. */
function misspelledNames(value: unknown, declared: readonly string[], path: Path): Mistake[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, item]) =>
      misspelledNames(item, declared, [...path, Array.isArray(value) ? Number(key) : key]),
    );
  const used = new Set([...String(value).matchAll(placeholder)].map(([, name = '']) => name));
  const sorted = (name: string): string => [...name.toLowerCase()].sort().join('');
  return [...used].slice(0, 50).flatMap((name) => {
    const meant = declared.includes(name)
      ? undefined
      : declared.find((each) => each.length === name.length && sorted(each) === sorted(name));
    return meant ? [at(path, `uses <${name}>, which isn’t in “names”. Did you mean <${meant}>?`)] : [];
  });
}
