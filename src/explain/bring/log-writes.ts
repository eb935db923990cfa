/** Turns what kubectl wrote in a chapter's run into commands for the full cluster. */
import type { ChapterEvent, ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { isSame } from '../../compact/cluster/objects.ts';

export interface LogWrite {
  readonly line: string;
  readonly stdin?: string;
  /** For a command that creates no Pod: whether the compact cluster's API server refused it. */
  readonly isRefused?: boolean;
  /** For a new Pod: the compact cluster's events, from `sent` to the next Pod's. */
  readonly events?: readonly ChapterEvent[];
}

export const listWrites = ({ commands }: ChapterLog): LogWrite[] =>
  commands.flatMap(({ line, rows }): LogWrite | LogWrite[] => {
    const events = rows.flatMap(({ event }) => event ?? []);
    const sent = events.filter((event) => event.type === 'sent');
    const isWrite = events.some((event) => 'object' in event && event.by.part === 'kubectl');
    const isRefused = events.some((event) => event.type === 'rejected' && event.by.part === 'kubectl');
    if (sent.length === 0)
      return isWrite || isRefused ? { line: line.replace(/^k(ubectl)?\s+/, ''), isRefused } : [];
    return sent.map((event, at) => {
      const next = sent[at + 1];
      const own = events.slice(events.indexOf(event), next && events.indexOf(next));
      return { ...buildCreate(event), events: own };
    });
  });

/** Uses `kubectl run` if that sends the same Pod, because the map tells that command's story best. */
function buildCreate({ pod: name, image, body }: ChapterEvent & { type: 'sent' }): LogWrite {
  const type = { apiVersion: 'v1', kind: 'Pod' };
  const { labels } = Object(Object(body).metadata);
  const pairs = Object.entries(labels ?? {});
  const isPlain =
    isSame(body, { ...type, metadata: { name, labels }, spec: { containers: [{ name, image }] } }) &&
    pairs.length > 0 &&
    [name, image, ...pairs.flat()].every((word) => typeof word === 'string' && /^[a-z][a-z\d-]*$/.test(word));
  if (!isPlain)
    return { line: 'create --validate=warn -f -', stdin: JSON.stringify({ ...type, ...Object(body) }) };
  const flag = isSame(labels, { run: name }) ? '' : ` --labels ${pairs.map((pair) => pair.join('=')).join()}`;
  return { line: `run ${name} --image ${image}${flag}` };
}
