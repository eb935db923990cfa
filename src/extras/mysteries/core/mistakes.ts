/** Validates the rules for a mystery's file that its schema can't express. */
import type { FieldMistake, Path } from '../../../explain/yaml-file/file-format.ts';
import { mistakeAt } from '../../../explain/yaml-file/schema-mistakes.ts';
import type { Mystery, MysteryGoal } from './format.ts';
import { NAME_CHARS_MAX } from './limits.ts';
import { placeholder } from './variant.ts';

export function findCrossFieldMistakes(mystery: Mystery): FieldMistake[] {
  return [
    ...mystery.goal.flatMap((goal, index) => validateGoal(goal, ['goal', index])),
    ...validateNames(mystery),
    ...(mystery.title.match(placeholder)?.some((name) => Object.hasOwn(mystery.names, name.slice(1, -1)))
      ? [mistakeAt(['title'], 'is the same for every seed, so it can’t use a name.')]
      : []),
  ];
}

function validateGoal(goal: MysteryGoal, path: Path): FieldMistake[] {
  if ((goal.object === undefined) === (goal.request === undefined))
    return [mistakeAt(path, 'needs either “object” or “request”.')];
  const [fields, needed] = goal.object
    ? [['prints', 'fails'], 'request']
    : [['count', 'ready', 'has', 'always', 'unchanged'], 'object'];
  return fields
    .filter((field) => field in goal)
    .map((field) => mistakeAt([...path, field], `only works with “${needed}”.`));
}

/**
 * Checks `names`, the values for `<name>` placeholders. A cause may only override declared names, and a value
 * may only use earlier ones. That way, every seed has a value for every name.
 */
function validateNames({ names, causes, ...others }: Mystery): FieldMistake[] {
  const mistakes: FieldMistake[] = [];
  const declared = Object.keys(names);
  const sources = [
    { names, path: ['names'] },
    ...causes.map((cause, index) => ({ names: cause.names, path: ['causes', index, 'names'] })),
  ];
  for (const { names: sourceNames, path } of sources)
    for (const name of Object.keys(sourceNames).filter((each) => !declared.includes(each)))
      mistakes.push(mistakeAt([...path, name], 'also needs a value in the mystery’s own “names”.'));

  const longest = new Map<string, number>();
  for (const name of declared) {
    let length = 0;
    for (const { names: sourceNames, path } of sources)
      for (const value of Object.hasOwn(sourceNames, name) ? [sourceNames[name]].flat().map(String) : []) {
        const used = [...value.matchAll(placeholder)].map(([, each = '']) => each);
        const later = used.find((each) => declared.includes(each) && !longest.has(each));
        const filled = used.reduce((sum, each) => sum + (longest.get(each) ?? 0), value.length);
        if (later)
          mistakes.push(
            mistakeAt([...path, name], `uses <${later}>, which has to come before it in “names”.`),
          );
        if (filled > NAME_CHARS_MAX)
          mistakes.push(mistakeAt([...path, name], `can have at most ${NAME_CHARS_MAX} characters.`));
        else length = Math.max(length, filled);
      }
    longest.set(name, length);
  }
  return mistakes.length > 0 ? mistakes : findMisspelledNames({ ...others, causes }, declared, []);
}

/**
 * Finds placeholders that differ from a declared name only in case or letter order. Other unknown ones are
 * allowed, since kubectl prints `<none>` and pages have HTML.
 */
function findMisspelledNames(value: unknown, declared: readonly string[], path: Path): FieldMistake[] {
  if (typeof value === 'object' && value !== null)
    return Object.entries(value).flatMap(([key, item]) =>
      findMisspelledNames(item, declared, [...path, Array.isArray(value) ? Number(key) : key]),
    );
  const used = new Set([...String(value).matchAll(placeholder)].map(([, name = '']) => name));
  const sorted = (name: string): string => [...name.toLowerCase()].sort().join('');
  return [...used].slice(0, 50).flatMap((name) => {
    const meant = declared.includes(name)
      ? undefined
      : declared.find((each) => each.length === name.length && sorted(each) === sorted(name));
    return meant ? [mistakeAt(path, `uses <${name}>, which isn’t in “names”. Did you mean <${meant}>?`)] : [];
  });
}
