/** Explains that a Pod bypassed the scheduler, if it was created with a `nodeName`. */
import type { Pod } from '#engine';
import { nameOf, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { lacksNode, MISSING_NODE_OUTCOME } from './missing-node.ts';

export function describeSkippedScheduling(run: Run, pod: string): string | undefined {
  const [created] = writesOf(run, pod);
  const node = (created?.data.value as Pod | undefined)?.spec.nodeName;
  if (!created || !node) return undefined;
  const sentenceStart = `${nameOf(pod)} came with nodeName: ${node}`;
  return lacksNode(run, node, created.id)
    ? `${sentenceStart}, which doesn’t exist. ${MISSING_NODE_OUTCOME}`
    : `${sentenceStart}, so it skips the scheduler and the binding.`;
}
