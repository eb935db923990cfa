/** What the challenges' checks ask about Pods. */

import { hasLabels, type KubeObject } from '../../../../src/compact/objects.ts';
import type { Seen } from '../grading/seen.ts';

export const nameOf = (pod: KubeObject): string => pod.metadata.name;
export const nodeOf = (pod: KubeObject | undefined): string => pod?.spec?.nodeName ?? '';
export const isRunning = (pod: KubeObject): boolean => pod.status?.phase === 'Running';
export const isWeb = (pod: KubeObject): boolean => pod.kind === 'Pod' && hasLabels(pod, { app: 'web' });

export const hasEnded = (pod: KubeObject): boolean =>
  ['Failed', 'Succeeded'].includes(pod.status?.phase ?? '');

interface Removal {
  /** As it was before the write. */
  readonly pod: KubeObject;
  readonly revision: number;
}

/** The writes in which the cluster deleted or ended a Pod. */
export const removalsIn = ({ writes }: Seen): Removal[] =>
  writes.flatMap(({ sender, before, after, revision }) =>
    sender !== 'kubectl' && before?.kind === 'Pod' && (!after || hasEnded(after))
      ? [{ pod: before, revision }]
      : [],
  );

/** Says so unless the ReplicaSet web has that many Running Pods. */
export function wrongCount({ pods }: Seen, advice: string, wanted = 3): string | undefined {
  const { length } = pods.filter(isWeb).filter(isRunning);
  if (length === wanted) return undefined;
  return `web asks for ${wanted} Pods, and has ${length || 'none'} Running. ${advice}`;
}

export const BEFORE_THE_CHALLENGE = 'The check needs that to work before it can try the challenge.';
