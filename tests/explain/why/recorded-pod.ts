/** Rebuilds a Pod and its events from a recording of a real cluster. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { Recording } from '@one-pod/simulator/internal/tests/golden/adapters/story/recording.ts';

/** Returns the Pod and its events at the first moment when the JSON of its status contains `status`. */
export function recordedPod(scenario: string, status: string): [Pod, ...object[]] {
  const file = join(
    import.meta.dirname,
    `../../../packages/simulator/tests/golden/recordings/story/scenarios/${scenario}.json`,
  );
  const { timeline } = JSON.parse(readFileSync(file, 'utf8')) as Recording;
  const pod = {} as Pod;
  const events: object[] = [];
  for (const entry of timeline) {
    const { object, type, reason, message, fieldPath } = entry;
    const involvedObject = { kind: 'Pod', name: pod.metadata?.name, fieldPath };
    if (entry.kind === 'event')
      events.push({ kind: 'Event', metadata: { name: object }, involvedObject, type, reason, message });
    if (entry.kind !== 'watch-event') continue;
    Object.assign(pod, object ?? { spec: entry['spec'] ?? pod.spec, status: entry['status'] });
    if (JSON.stringify(pod.status).includes(status)) return [pod, ...events];
  }
  throw new Error(`${scenario} never has ${status} in its status`);
}
