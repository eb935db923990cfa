/**
 * The node's heartbeat: a Lease in kube-node-lease that is renewed every 10 s. The Node itself is only written when its
 * conditions change. Source: k8s.io/component-helpers/apimachinery/lease, pkg/kubelet/kubelet_node_status.go, 1.36.4.
 */
import { seconds } from '../sim/time.ts';
import { LeaseRenewal } from './lease-renewal.ts';
import { conditionsOf, reportNode } from './node-status.ts';
import type { WorkerContext } from './worker-context.ts';

/** If it has been this long since the last renewal, the control plane may have given up on the node. */
const CUT_OFF_MICROS = seconds(40);

/** Returns what to do for each beat. */
export function heartbeat(context: WorkerContext): () => Promise<void> {
  const { sim, client, nodeName } = context;
  const lease = new LeaseRenewal(sim, client, nodeName);
  let renewedAt = sim.now;
  let reported = JSON.stringify(conditionsOf(context));
  return async () => {
    if (!(await lease.renew())) return;
    if (sim.now - renewedAt > CUT_OFF_MICROS) reported = '';
    renewedAt = sim.now;
    const conditions = JSON.stringify(conditionsOf(context));
    sim.cause = undefined;
    if (conditions !== reported && (await reportNode(context))) reported = conditions;
  };
}
