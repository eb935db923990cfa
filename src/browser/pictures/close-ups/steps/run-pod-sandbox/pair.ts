/** Reads a run in which a copy of a Pod starts on the same node. It shows why each Pod needs its own network. */

import { deepEqual, objectKey } from '@one-pod/simulator/api/object.ts';
import type { Pod } from '#engine';
import { aboutPod, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

export interface Pair {
  readonly names: readonly [original: string, copy: string];
  readonly addresses: readonly [original: string, copy: string];
  /** The IDs of the trace events in which each Pod's container first runs. */
  readonly starts: readonly [original: number, copy: number];
  readonly hasCopyFailed: boolean;
  /** The copy's error about a port that's taken, if the program has printed the copy's log. */
  readonly portError: string | undefined;
}

/** Returns undefined unless the Pod keeps running, and exactly one later Pod has the same spec and node. */
export function readPair(run: Run, pod: string): Pair | undefined {
  const pods = objectsOf<Pod>(run, 'Pod');
  const original = pods.find((each) => objectKey(each) === pod);
  const [copy, another] = pods.filter((each) => each !== original && deepEqual(each.spec, original?.spec));
  if (!original?.status.podIP || !copy?.status.podIP || another) return undefined;
  const findState = (each: Pod, state: 'running' | 'exited') =>
    ofKind(aboutPod(run, objectKey(each)), 'container.state').find(
      ({ data }) => data.state === state && data.container === each.spec.containers[0]?.name,
    );
  const [first, second] = [findState(original, 'running'), findState(copy, 'running')];
  if (!first || !second || second.id < first.id || findState(original, 'exited')) return undefined;
  const name = nameOf(objectKey(copy));
  const log = ofKind(run.events, 'command.finished').findLast(({ data }) =>
    data.line.includes(`logs ${name}`),
  );
  return {
    names: [nameOf(pod), name],
    addresses: [original.status.podIP, copy.status.podIP],
    starts: [first.id, second.id],
    hasCopyFailed: findState(copy, 'exited') !== undefined,
    portError: /bind\(\).*already in use\)/.exec(log?.data.stdout ?? '')?.[0],
  };
}
