/**
 * Deletes Pods from nodes with a NoExecute taint that they don't tolerate, or only for some time (`tolerationSeconds`).
 * Source: pkg/controller/tainteviction/taint_eviction.go, 1.36.4.
 */

import type { Node, Pod, Taint } from '../../api/generated/core-v1.ts';
import { deepEqual, objectKey } from '../../api/object.ts';
import { isNotFound } from '../../api/status.ts';
import { tolerates } from '../../plugin-api/scheduling/taints.ts';
import { type Micros, micros, seconds } from '../../sim/time.ts';
import type { ControllerContext } from '../controller-context.ts';
import { markForDisruption } from '../pod-conditions.ts';
import { podsPath } from '../pod-control.ts';

export function startController({ sim, client, events, watch, queue }: ControllerContext): void {
  /** The scheduled eviction time of each Pod, by `namespace/name`. */
  const evictions = new Map<string, Micros>();
  const work = queue({
    workers: 8,
    retriesMax: 5,
    backoff: { first: micros(10_000), max: seconds(1) },
    sync,
  });
  const nodes = watch<Node>('/api/v1/nodes');
  const pods = watch<Pod>('/api/v1/pods', {
    added: check,
    updated(before, after) {
      const isSame = deepEqual(before.spec.tolerations, after.spec.tolerations);
      if (!isSame || before.spec.nodeName !== after.spec.nodeName) check(after);
    },
    deleted: cancel,
  });
  watch<Node>('/api/v1/nodes', {
    added: ({ metadata }) => checkNode(metadata.name),
    updated(before, after) {
      if (!deepEqual(noExecuteTaints(before), noExecuteTaints(after))) checkNode(after.metadata.name);
    },
  });

  function checkNode(name: string | undefined): void {
    for (const pod of pods.values()) if (pod.spec.nodeName === name) check(pod);
  }

  function check(pod: Pod): void {
    const node = nodes.get(pod.spec.nodeName ?? '');
    const span = node && toleratedFor(noExecuteTaints(node), pod);
    if (span === undefined) return cancel(pod);
    const key = objectKey(pod);
    // Keep an eviction that's already scheduled, even if the taints have changed.
    if (span > 0 && evictions.has(key)) return;
    cancel(pod);
    evictions.set(key, micros(sim.now + span));
    work.addAfter(key, span);
  }

  function cancel(pod: Pod): void {
    if (evictions.delete(objectKey(pod))) recordEvent(objectKey(pod), 'Cancelling deletion of');
  }

  function recordEvent(key: string, what: string): void {
    const [namespace = '', name = ''] = key.split('/');
    const pod = { kind: 'Pod', apiVersion: 'v1', metadata: { namespace, name } };
    events.event(pod, 'Normal', 'TaintManagerEviction', `${what} Pod ${key}`);
  }

  async function sync(key: string): Promise<void> {
    const at = evictions.get(key);
    if (at === undefined) return;
    if (at > sim.now) return work.addAfter(key, micros(at - sim.now));
    const [namespace, name] = key.split('/');
    const path = `${podsPath(namespace)}/${name}`;
    if (work.failures(key) === 0) recordEvent(key, 'Marking for deletion');
    try {
      await markForDisruption(client, await client.get<Pod>(path), sim.now, {
        reason: 'DeletionByTaintManager',
        message: 'Taint manager: deleting due to NoExecute taint',
      });
      await client.delete(path);
    } catch (error) {
      if (!isNotFound(error)) throw error;
    }
    evictions.delete(key);
  }
}

const noExecuteTaints = ({ spec }: Node): readonly Taint[] =>
  (spec.taints ?? []).filter(({ effect }) => effect === 'NoExecute');

/** How long the Pod may stay: 0 if it doesn't tolerate one of the taints, or undefined if it may stay forever. */
function toleratedFor(taints: readonly Taint[], { spec }: Pod): Micros | undefined {
  const used = taints.map((taint) => spec.tolerations?.find((toleration) => tolerates(toleration, taint)));
  if (used.includes(undefined)) return micros(0);
  const spans = used.flatMap((toleration) => toleration?.tolerationSeconds ?? []);
  return spans.length > 0 ? seconds(Math.max(0, Math.min(...spans))) : undefined;
}
