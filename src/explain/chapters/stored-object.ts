/** Finds the stored object that an entry of a chapter's log is about. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { type Line, lineDiff, toYaml } from '../object-text.ts';
import { clusterAt, rowsOf } from './cluster-at.ts';
import { subjectOf } from './pod-facts.ts';

export interface StoredObject {
  readonly title: string;
  /** The object's YAML, compared with the moment before. It's empty if the object isn't stored. */
  readonly lines: readonly Line[];
}

export function readStoredObject(log: ChapterLog, moment: number): StoredObject {
  const event = rowsOf(log)[moment - 1]?.event;
  const name = event && !('part' in event) ? subjectOf(event) : 'nginx';
  const kind = event && 'object' in event && event.object.kind === 'Node' ? 'nodes' : 'pods';
  const [before = '', after = ''] = [moment - 1, moment].map((at) => {
    const object = clusterAt(log, at)[kind].get(name);
    return object && toYaml(object);
  });
  const lines = lineDiff(before, after).filter(({ text }) => text);
  if (!after)
    return { title: `${name} ${before ? 'is deleted' : 'isn’t in the database at this moment'}`, lines };
  return { title: `The stored ${name}${before === after ? ', unchanged' : ''}`, lines };
}
