/**
 * The indexes of an Indexed Job's Pods, and how the status lists them: `0,1,4-7`.
 * Source: pkg/controller/job/indexed_job_utils.go, 1.36.4.
 */
import type { Job } from '../../api/generated/batch-v1.ts';
import type { Pod } from '../../api/generated/core-v1.ts';

export const COMPLETION_INDEX_KEY = 'batch.kubernetes.io/job-completion-index';

export const isIndexed = ({ spec }: Job): boolean => spec?.completionMode === 'Indexed';

/** The Pod's completion index, or undefined if it's missing, invalid or not below the Job's `completions`. */
export function indexOf({ metadata }: Pod, { spec }: Job): number | undefined {
  const text = metadata.annotations?.[COMPLETION_INDEX_KEY] ?? '';
  const index = Number(text);
  return /^\d+$/.test(text) && index < (spec?.completions ?? 0) ? index : undefined;
}

export function parseIndexes(text: string | undefined, completions: number): Set<number> {
  const indexes = new Set<number>();
  for (const range of text ? text.split(',') : []) {
    const [first = 0, last = first] = range.split('-').map(Number);
    for (let index = first; index <= last && index < completions; index++) indexes.add(index);
  }
  return indexes;
}

/**
 * Formats indexes for the Job's status, such as `0,1,4-7`. Three or more consecutive indexes become a range.
 */
export function formatIndexes(indexes: ReadonlySet<number>): string {
  const parts: string[] = [];
  const sorted = [...indexes].sort((a, b) => a - b);
  for (let start = 0; start < sorted.length;) {
    let end = start;
    while (sorted[end + 1] === (sorted[end] as number) + 1) end++;
    parts.push(`${sorted[start]}${end === start ? '' : `${end === start + 1 ? ',' : '-'}${sorted[end]}`}`);
    start = end + 1;
  }
  return parts.join(',');
}
