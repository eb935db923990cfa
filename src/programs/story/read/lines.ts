/** An object's YAML over time, with the author of each line. */
import { diffLines } from '#engine';
import { toYaml } from '../../../engine/api/encoding/yaml.ts';
import type { KubeObject } from '../../../engine/api/object.ts';
import type { Author, Line } from '../story.ts';
import type { Sent } from './passage.ts';
import type { RunIndex, Version } from './run.ts';
import { authorOfSender, writerOf } from './writes.ts';

interface Draft {
  readonly object: unknown;
  readonly author: Author;
  readonly at: number;
}

/** Longer documents are cut off here. */
const LINES_MAX = 600;
const LINE_CHARS_MAX = 200;

/** From the request that sent the object, through admission, to each of `versions`. */
export function linesOf(
  run: RunIndex,
  sent: Sent,
  versions: readonly Version[],
  webhook: string | undefined,
): Line[] {
  const admitted = run.ofRequest(sent.data.request).flatMap((event): Draft[] => {
    if (event.kind !== 'object.defaulted' && event.kind !== 'admission.mutated') return [];
    const isReaders = webhook !== undefined && 'hook' in event.data && event.data.hook === webhook;
    return [{ object: event.data.object, author: isReaders ? 'reader' : 'server', at: run.since(event.at) }];
  });
  const stored = versions.map(
    (version, index): Draft => ({
      ...version,
      author: index === 0 ? 'server' : writerOf(run, version).author,
    }),
  );
  const first = { object: sent.data.body, author: authorOfSender(sent.actor), at: run.since(sent.at) };
  return withKeys([first, ...admitted, ...stored].reduce(revised, []));
}

/** Adds a draft's new lines, and ends those that it no longer has. Ended lines keep their place. */
function revised(lines: readonly Line[], { object, author, at }: Draft): Line[] {
  const current = lines.filter(({ until }) => until === undefined).map(({ text }) => text);
  const result: Line[] = [];
  const rest = lines.values();
  for (const { change, text } of diffLines(current, yamlLines(object as KubeObject))) {
    if (change === 'added') {
      result.push({ text, author, at, isKey: false });
      continue;
    }
    let line = rest.next().value;
    for (; line?.until !== undefined; line = rest.next().value) result.push(line);
    if (line) result.push(change === 'same' ? line : { ...line, until: at });
  }
  return [...result, ...rest].filter((line) => line.at !== line.until);
}

/** Without the bookkeeping that kubectl hides too, and without `apply`'s copy of the whole document. */
function yamlLines(object: KubeObject): string[] {
  const { 'kubectl.kubernetes.io/last-applied-configuration': _, ...annotations } =
    object.metadata?.annotations ?? {};
  const { managedFields: _fields, annotations: _all, ...metadata } = object.metadata ?? {};
  const shown = {
    ...object,
    metadata: { ...metadata, ...(Object.keys(annotations).length > 0 && { annotations }) },
  };
  const lines = toYaml(JSON.parse(JSON.stringify(shown)))
    .trimEnd()
    .split('\n');
  return [...lines.slice(0, LINES_MAX), ...(lines.length > LINES_MAX ? ['…'] : [])].map((line) =>
    line.length > LINE_CHARS_MAX ? `${line.slice(0, LINE_CHARS_MAX)}…` : line,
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
