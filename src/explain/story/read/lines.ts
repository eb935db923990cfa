/** Builds the lines of an object's YAML over time, for the story's picture. */
import { asKubectlShowsIt, everyLineOf } from '../../questions/lines.ts';
import { admittedVersions, clientOf, storedVersion } from '../../questions/versions.ts';
import type { StoryLine } from '../story.ts';
import type { SentRequest } from './passage.ts';
import type { ObjectVersion, RunIndex } from './run.ts';
import { storyAuthor } from './writes.ts';

/** The maximum number of lines per version. The rest is cut off. */
const LINES_MAX = 600;
const LINE_CHARS_MAX = 200;

/**
 * Returns every line that an object had, from the request `sent`, through admission, to the versions in
 * `stored`.
 */
export function buildYamlLines(
  run: RunIndex,
  sent: SentRequest,
  stored: readonly ObjectVersion[],
  webhook: string | undefined,
): StoryLine[] {
  const request = run.ofRequest(sent.data.request);
  // Start with the request's raw body, because the API server may fail to decode it.
  const versions = [
    { object: sent.data.body, author: clientOf(request), event: sent.id },
    ...admittedVersions(request),
    ...stored.map(({ put }) => storedVersion(run.trace, put)),
  ];
  const timeOf = (version: number): number =>
    run.timeOf(run.trace.events[(versions[version]?.event ?? 0) - 1]) ?? 0;
  const shown = versions.map(({ object, author }) => ({ object: asKubectlShowsIt(object), author }));
  const lines = everyLineOf(shown, LINES_MAX).map(({ text, author, from, until }) => ({
    text: text.length > LINE_CHARS_MAX ? `${text.slice(0, LINE_CHARS_MAX)}…` : text,
    author: storyAuthor(author, webhook),
    at: timeOf(from),
    ...(until !== undefined && { until: timeOf(until) }),
    isKey: false,
  }));
  return markKeyLines(lines.filter(({ at, until }) => at !== until));
}

/**
 * The patterns of key lines, which the compact view shows. Only the first match of each `firstOnly` pattern
 * counts, but all matches of `everyValue` do.
 */
const firstOnly = [/^ {2}name: /, /^ {2}replicas: /, /^ +(?:- )?image: /, /^ +(?:- )?imagePullPolicy: /];
const everyValue = /^ {2}(?:nodeName|phase|podIP): /;

function markKeyLines(lines: readonly StoryLine[]): StoryLine[] {
  const readerLines = lines.filter(({ author }) => author === 'reader');
  const keys = new Set([
    ...firstOnly.map((pattern) => lines.find(({ text }) => pattern.test(text))),
    readerLines.find(({ text }) => /\bimage: /.test(text)) ??
      readerLines.find(({ text }) => text.includes(': ')),
  ]);
  return lines.map((line) => ({ ...line, isKey: keys.has(line) || everyValue.test(line.text) }));
}
