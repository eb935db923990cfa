/** A Pod that's created with a node never gets to the scheduler. */
import type { Pod } from '#engine';
import { podsOf } from '../../../../../explain/questions/requests.ts';
import { nameOf, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { FATE, lacksNode } from './missing-node.ts';

export function skipped(run: Run, subject: string): string | undefined {
  // A step's subjects may be only the Pods that the scheduler has seen.
  const pod = subject || (podsOf(run)[0] ?? '');
  const [created] = writesOf(run, pod);
  const node = (created?.data.value as Pod | undefined)?.spec.nodeName;
  if (!created || !node) return undefined;
  const came = `${nameOf(pod)} came with nodeName: ${node}`;
  return lacksNode(run, node, created.id)
    ? `${came}, which doesn’t exist. ${FATE}`
    : `${came}, so it skips the scheduler and the binding.`;
}
