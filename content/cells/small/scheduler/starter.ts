import type { Client } from '../../../../src/compact/client.ts';
import {
  hasLabels,
  type KubeObject,
} from '../../../../src/compact/objects.ts';
import {
  type Candidate,
  keepScheduling,
} from '../../../../src/compact/scheduling.ts';

function filter(
  pod: KubeObject,
  { node, room }: Candidate,
): boolean {
  return room > 0 && hasLabels(node, pod.spec?.nodeSelector);
}

function score({ room }: Candidate): number {
  return room;
}

export function scheduler(api: Client): Promise<void> {
  return keepScheduling(api, async (api, pod, candidates) => {
    const fitting = candidates.filter((c) => filter(pod, c));
    fitting.sort((a, b) => score(b) - score(a));
    const [best] = fitting;
    if (best) await api.bind(pod, best.node);
  });
}
