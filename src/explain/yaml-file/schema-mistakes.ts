/** Turns Zod's validation issues into messages for the file's author. */

import { nearest } from '@one-pod/simulator/api/validation/spelling.ts';
import type * as z from 'zod';
import { type FieldMistake, type FileFormat, nameWithArticle, type Path } from './file-format.ts';

const kinds: Readonly<Record<string, string>> = {
  string: 'text',
  number: 'a number',
  int: 'a whole number',
  boolean: 'true or false',
  array: 'a list',
  object: 'a set of fields',
  record: 'a set of fields',
};

function formatPath(path: Path): string {
  const [field, last] = [path.findLast((key) => typeof key === 'string'), path.at(-1)];
  if (field === undefined) return 'The file';
  return typeof last === 'number' ? `Item ${last + 1} of “${field}”` : `“${field}”`;
}

/** A mistake whose message starts with the name of its field. */
export const mistakeAt = (path: Path, text: string): FieldMistake => ({
  path,
  message: `${formatPath(path)} ${text}`,
});

export const describeIssues = (
  format: FileFormat,
  issues: readonly z.core.$ZodIssue[],
  parent: Path = [],
): FieldMistake[] =>
  issues
    // Drop other issues for a value of the wrong type, such as "too long", which would only confuse.
    .filter((issue) => !issues.some((other) => other !== issue && isWrongTypeAt(other, issue.path)))
    .flatMap((issue) => mistakesOf(format, issue, [...parent, ...issue.path]));

const isWrongTypeAt = (issue: z.core.$ZodIssue, path: Path): boolean =>
  issue.code === 'invalid_type' && issue.path.join() === path.join();

function mistakesOf(format: FileFormat, issue: z.core.$ZodIssue, path: Path): FieldMistake[] {
  if (issue.input === undefined && (issue.code === 'invalid_type' || issue.code === 'invalid_value'))
    return [mistakeAt(path, 'is missing.')];
  switch (issue.code) {
    case 'invalid_type':
      return [wrongType(format, path, [issue.expected], issue.input)];
    case 'invalid_value':
      if (issue.values.some((value) => String(value) === issue.input))
        return [mistakeAt(path, `should be ${issue.input}, without quotes.`)];
      return [
        mistakeAt(path, `should be ${issue.values.length > 1 ? 'one of ' : ''}${issue.values.join(', ')}.`),
      ];
    case 'unrecognized_keys':
      return issue.keys.map((key) => unknownField(format, path, key));
    case 'invalid_key':
      return [
        mistakeAt(path, 'can’t be a name. Start with a letter, and use up to 30 letters, digits and dashes.'),
      ];
    case 'too_big':
      return [mistakeAt(path, `can ${amount(issue.origin, `at most ${issue.maximum}`)}.`)];
    case 'too_small':
      return [
        mistakeAt(path, issue.origin === 'number' ? `should be at least ${issue.minimum}.` : 'is empty.'),
      ];
    case 'invalid_union':
      return mistakesInUnion(format, issue.errors, path, issue.input);
    default:
      return [mistakeAt(path, `${issue.message}.`)];
  }
}

const amount = (origin: string, limit: string): string =>
  origin === 'array'
    ? `have ${limit} items`
    : origin === 'string'
      ? `have ${limit} characters`
      : `be ${limit}`;

function wrongType(
  format: FileFormat,
  path: Path,
  expected: readonly string[],
  input: unknown,
): FieldMistake {
  if (input === null) return mistakeAt(path, 'is empty.');
  const wanted = [...new Set(expected.map((kind) => kinds[kind] ?? kind))].join(' or ');
  if (path.length === 0) return { path, message: `${nameWithArticle(format)} should be ${wanted}.` };
  const advice = format.typeAdvice?.(path);
  if (advice) return mistakeAt(path, advice);
  if (wanted === kinds['array'] && typeof input === 'string')
    return mistakeAt(path, 'should be a list. Put each item on a line of its own, after a dash.');
  const quote = expected.includes('string') && !Array.isArray(input) ? ' Put it in quotes.' : '';
  return mistakeAt(path, `should be ${wanted}.${quote}`);
}

/** Reports the alternative that the author came closest to. */
function mistakesInUnion(
  format: FileFormat,
  alternatives: readonly z.core.$ZodIssue[][],
  path: Path,
  input: unknown,
): FieldMistake[] {
  const expectedBy = ([first]: readonly z.core.$ZodIssue[]): string[] => {
    if (!first || first.path.length > 0) return [];
    if (first.code === 'invalid_union') return first.errors.flatMap(expectedBy);
    return first.code === 'invalid_type' ? [first.expected] : [];
  };
  // A key with a space is probably an unquoted command that contains ": ", which YAML reads as a map.
  if (Object.keys(Object(input)).some((key) => key.includes(' ')))
    return [wrongType(format, path, ['string'], input)];
  const [closest] = alternatives
    .filter((issues) => expectedBy(issues).length === 0)
    .sort((a, b) => a.length - b.length);
  return closest
    ? describeIssues(format, closest, path)
    : [wrongType(format, path, alternatives.flatMap(expectedBy), input)];
}

interface SchemaPart {
  readonly properties?: Readonly<Record<string, SchemaPart>>;
  readonly items?: SchemaPart;
  readonly anyOf?: readonly SchemaPart[];
}

const schemas = new WeakMap<FileFormat, SchemaPart>();

function fieldsAt(part: SchemaPart | undefined, path: Path): string[] {
  if (part?.anyOf) return part.anyOf.flatMap((each) => fieldsAt(each, path));
  const [key, ...rest] = path;
  if (!part || key === undefined) return Object.keys(part?.properties ?? {});
  return fieldsAt(typeof key === 'number' ? part.items : part.properties?.[String(key)], rest);
}

function unknownField(format: FileFormat, path: Path, key: string): FieldMistake {
  if (!schemas.has(format)) schemas.set(format, format.jsonSchema());
  const fields = fieldsAt(schemas.get(format), path);
  const shown = key.slice(0, 60);
  const meant = nearest(shown, fields);
  const advice = meant ? `Did you mean “${meant}”?` : `The fields here are ${fields.join(', ')}.`;
  return { path: [...path, key], message: `There’s no field “${shown}”. ${advice}` };
}
