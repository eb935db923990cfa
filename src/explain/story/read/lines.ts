/** An object's YAML over time, as the story's card shows it. */
import { byNaturalOrder } from '../../../engine/api/encoding/yaml.ts';
import { isJsonObject } from '../../../engine/api/object.ts';
import { everyLineOf } from '../../questions/lines.ts';
import { admittedVersions, clientOf, storedVersion } from '../../questions/versions.ts';
import type { Line } from '../story.ts';
import type { Sent } from './passage.ts';
import type { RunIndex, Version } from './run.ts';
import { storyAuthor } from './writes.ts';

/** Longer documents are cut off here. */
const LINES_MAX = 600;
const LINE_CHARS_MAX = 200;

/** From the request that sent the object, through admission, to each of `stored`. */
export function cardLines(
  run: RunIndex,
  sent: Sent,
  stored: readonly Version[],
  webhook: string | undefined,
): Line[] {
  const request = run.ofRequest(sent.data.request);
  // The story starts when the request is sent, and the API server may fail to decode it.
  const versions = [
    { object: sent.data.body, author: clientOf(request), event: sent.id },
    ...admittedVersions(request),
    ...stored.map(({ put }) => storedVersion(run.trace, put)),
  ];
  const timeOf = (version: number): number => run.timeOf(run.trace.event(versions[version]?.event ?? 0)) ?? 0;
  const shown = versions.map(({ object, author }) => ({ object: asKubectlShowsIt(object), author }));
  const lines = everyLineOf(shown, LINES_MAX).map(({ text, author, from, until }) => ({
    text: text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text,
    author: storyAuthor(author, webhook),
    at: timeOf(from),
    ...(until !== undefined && { until: timeOf(until) }),
    isKey: false,
  }));
  return withKeys(lines.filter(({ at, until }) => at !== until));
}

/** With sorted keys, and without `apply`'s copy of the whole document. */
function asKubectlShowsIt(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(asKubectlShowsIt);
  if (!isJsonObject(value)) return value;
  const fields = Object.keys(value)
    .filter((key) => key !== 'kubectl.kubernetes.io/last-applied-configuration')
    .sort(byNaturalOrder)
    .map((key) => [key, asKubectlShowsIt(value[key])] as const);
  return Object.fromEntries(
    fields.filter(([key, field]) => key !== 'annotations' || JSON.stringify(field) !== '{}'),
  );
}

/** The first line that matches each of these is a key line, and so is each later value of the last three. */
const firstOnly = [/^ {2}name: /, /^ {2}replicas: /, /^ +(?:- )?image: /, /^ +(?:- )?imagePullPolicy: /];
const everyValue = /^ {2}(?:nodeName|phase|podIP): /;

function withKeys(lines: readonly Line[]): Line[] {
  const readers = lines.filter(({ author }) => author === 'reader');
  const keys = new Set([
    ...firstOnly.map((pattern) => lines.find(({ text }) => pattern.test(text))),
    readers.find(({ text }) => /\bimage: /.test(text)) ?? readers.find(({ text }) => text.includes(': ')),
  ]);
  return lines.map((line) => ({ ...line, isKey: keys.has(line) || everyValue.test(line.text) }));
}
