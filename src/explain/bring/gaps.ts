/** Names what the compact cluster leaves out, for the sentence "The compact cluster leaves out …". */
import type { Gap } from '../../compact/chapters/chapter-log.ts';
import { readCommandLine } from '../../compact/chapters/command-line.ts';
import { code, formatList } from '../words.ts';

const NAMES_MAX = 2;

/** By a pattern for a gap's field and our message. The first match counts. */
const FEATURES: readonly [RegExp, string][] = [
  [/dry runs/, 'dry runs'],
  [/no controllers|delete +no/, 'controllers'],
  [/no JSON patches/, 'JSON patches'],
  [/attaching/, '`stdin`'],
  [/only has the namespace|support \/api\/v1\/namespaces(\/(?!default\/)|\.)/, 'other namespaces'],
  [/support the (selector|field)/, 'such selectors'],
  [/^\w+ \S*\/events\b/, 'Events'],
  [/only has Pods|resource type|no matches for kind/, 'other kinds of objects'],
  [/needs the Pod's namespace/, 'namespaces in paths'],
  [/^spec\.containers\[0]\.image$/, 'other images'],
  [/^spec\.containers\[[1-9]\d*]$/, 'extra containers'],
  [/^spec\.nodeName$/, 'checks of a Pod’s node'],
  [/^(metadata\.(labels|name)|spec\.containers\[0]\.name)$/, 'some checks of names'],
];

function nameGap({ field, file, unsupported, isRead }: Gap): string {
  if (isRead) return 'default values';
  const [, feature] =
    FEATURES.find(([pattern]) => pattern.test(`${field} ${unsupported?.message ?? ''}`.trim())) ?? [];
  if (feature) return feature;
  if (unsupported && !file) return code(`kubectl ${readCommandLine(field).verb}`);
  if (unsupported) return 'such requests';
  return code(/\?(\w+)/.exec(field)?.[1] ?? field.split('.').at(-1));
}

/** @param suspects matches the fields that may have caused a difference. If none does, all are named. */
export function nameGaps(gaps: readonly Gap[], suspects?: RegExp): string {
  const likely = gaps.filter(({ field, isRead }) => !isRead && !field.includes(' ') && suspects?.test(field));
  const written = gaps.filter(({ isRead }) => !isRead);
  const names = [...new Set(([likely, written].find(({ length }) => length > 0) ?? gaps).map(nameGap))];
  return formatList(names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX), 'more'] : names);
}
