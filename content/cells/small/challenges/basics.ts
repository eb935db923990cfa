/** What every challenge also asks: a cluster keeps what it could do before. */

import { hasLabels } from '../../../../src/compact/objects.ts';
import { roomOn } from '../../../../src/compact/scheduling.ts';
import type { Stage } from '../grading/play.ts';
import { type Judge, ofKind } from '../grading/seen.ts';
import { hasEnded, isWeb, nameOf, nodeOf, wrongCount } from './pods.ts';

/** No node has this label at first. */
export const needsGpu = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'needs-gpu' },
  spec: { nodeSelector: { gpu: 'yes' }, containers: [{ name: 'nginx', image: 'nginx' }] },
};

/** This comes before each stage's own judge, which relies on it. */
export const misplaced: Judge = ({ writes }) => {
  for (const { before, after, objects, revision } of writes) {
    const node = ofKind('Node', objects).find((each) => nameOf(each) === nodeOf(after));
    if (!after || !node || nodeOf(before)) continue;
    const went = `${nameOf(after)} went to ${nameOf(node)}`;
    if (roomOn(node, ofKind('Pod', objects)) <= 0)
      return { revision, words: `${went}, which was full. A node still needs room.` };
    if (!hasLabels(node, after.spec?.nodeSelector))
      return { revision, words: `${went}, which its nodeSelector rules out.` };
  }
  return undefined;
};

export const scalesUp: Stage = {
  goal: 'still scales up',
  commands: () => ['kubectl scale replicaset web --replicas 4'],
  judge: (seen) => wrongCount(seen, 'Scaling up still has to work.', 4),
};

export const scalesDown: Stage = {
  goal: 'still scales down',
  commands: () => ['kubectl scale replicaset web --replicas 1'],
  judge({ pods }) {
    const { length } = pods.filter((pod) => isWeb(pod) && !hasEnded(pod));
    return length === 1
      ? undefined
      : `web asks for 1 Pod, and has ${length || 'none'}. Scaling down still has to work.`;
  },
};
