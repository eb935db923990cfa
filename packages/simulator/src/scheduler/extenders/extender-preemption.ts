/**
 * An extender's `preemptVerb`: it gets the nodes where evicting Pods would make room, and answers with those that it
 * accepts. Source: pkg/scheduler/extender.go (`ProcessPreemption`) and framework/preemption (`callExtenders`), 1.36.4.
 */
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { PreemptionCandidate } from '../../plugin-api/scheduling/framework.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { STEP } from '../../sim/step.ts';
import type { Snapshot } from '../cache/snapshot.ts';
import { type ExtenderCaller, ExtenderError, type HttpExtender, withoutTypeMeta } from './http-extender.ts';

/**
 * Returns the preemption candidates that the extender accepts. Throws an ExtenderError if the call fails, or
 * if the answer names nodes or Pods that don't exist.
 */
export async function processPreemption(
  extender: HttpExtender,
  pod: ReadonlyPod,
  candidates: readonly PreemptionCandidate[],
  snapshot: Snapshot,
  caller: ExtenderCaller,
): Promise<PreemptionCandidate[]> {
  const { nodeCacheCapable, ignorable, urlPrefix } = extender.config;
  const byNode = (show: (victim: ReadonlyPod) => object): object =>
    Object.fromEntries(
      candidates.map(({ node, victims, budgetViolations }) => [
        node,
        { Pods: victims.map(show), NumPDBViolations: budgetViolations },
      ]),
    );
  const args = {
    Pod: withoutTypeMeta(pod),
    NodeNameToVictims: nodeCacheCapable ? null : byNode(withoutTypeMeta),
    NodeNameToMetaVictims: nodeCacheCapable ? byNode(({ metadata }) => ({ UID: metadata.uid })) : null,
  };
  const { NodeNameToMetaVictims = {} } = await extender.send('preemptVerb', STEP.filter, pod, args, caller);
  return Object.entries(NodeNameToMetaVictims).flatMap(([node, { Pods = [], NumPDBViolations = 0 }]) => {
    const pods = snapshot.get(node)?.pods;
    if (!pods) throw new ExtenderError(`nodeinfo not found for node name ${goQuote(node)}`);
    const victims = Pods.map(({ UID = '' }) => {
      const victim = pods.find(({ metadata }) => metadata.uid === UID);
      if (victim) return victim;
      throw new ExtenderError(
        `extender: ${urlPrefix} claims to preempt pod (UID: &{${UID}}) on node: ${node}, but the pod is not found on that node`,
      );
    });
    if (victims.length > 0) return [{ node, victims, budgetViolations: NumPDBViolations }];
    if (ignorable) return [];
    throw new ExtenderError(`expected at least one victim pod on node ${goQuote(node)}`);
  });
}
