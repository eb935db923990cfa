/**
 * The node's heartbeat: a Lease in kube-node-lease that is renewed every 10 s. The Node itself is only written when its
 * conditions change. Source: k8s.io/component-helpers/apimachinery/lease, pkg/kubelet/kubelet_node_status.go, 1.36.4.
 */
import type { Simulation } from '../../sim/simulation.ts';
import { seconds } from '../../sim/time.ts';
import type { Trace } from '../../trace/trace.ts';
import type { WorkerContext } from '../worker-context.ts';
import { createLeaseRenewer } from './lease-renewal.ts';
import { nodeConditionsOf, reportNode } from './node-status.ts';

/** After this long without a renewal, the control plane may have marked the node's conditions as Unknown. */
const CUT_OFF_MICROS = seconds(40);

const TRACED_IN_FULL_MICROS = seconds(60);

/** Returns the function to call for each heartbeat. */
export function createHeartbeat(context: WorkerContext): () => Promise<void> {
  const { sim } = context;
  const renewLease = createLeaseRenewer(context);
  context.options.trace.omits ??= createRenewalFilter(sim);
  let renewedAt = sim.now;
  let reported = nodeConditionsOf(context)
    .map(({ type }) => context.node.status.conditions?.find((each) => each.type === type)?.message)
    .join();
  return async () => {
    if (!(await renewLease())) return;
    if (sim.now - renewedAt > CUT_OFF_MICROS) reported = '';
    renewedAt = sim.now;
    const conditions = nodeConditionsOf(context)
      .map(({ message }) => message)
      .join();
    sim.cause = undefined;
    if (conditions !== reported && (await reportNode(context))) reported = conditions;
  };
}

/**
 * Returns a filter that shortens Lease renewals in the trace, because they're all alike. After the first
 * minute, it keeps only the request, the write, the response and any audit log entries.
 */
function createRenewalFilter(sim: Simulation): Trace['omits'] {
  const renewals = new Set<unknown>();
  return (actor, kind, data) => {
    const { request, path, event } = data as { request?: unknown; path?: string; event?: unknown };
    if (kind === 'response.received') renewals.delete(request);
    if (kind !== 'request.sent') return renewals.has(request) && !event;
    if (sim.now > TRACED_IN_FULL_MICROS && actor.startsWith('kubelet/') && path?.includes('/leases/'))
      renewals.add(request);
    return false;
  };
}
