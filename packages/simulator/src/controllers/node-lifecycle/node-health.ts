/**
 * Detects silent nodes, which have stopped sending heartbeats. A heartbeat is a Lease renewal or a status
 * update.
 * Source: pkg/controller/nodelifecycle/node_lifecycle_controller.go `tryUpdateNodeHealth`, 1.36.4.
 */

import type { Node, NodeCondition } from '../../api/generated/core-v1.ts';
import type { KubeObject } from '../../api/object.ts';
import { type Micros, rfc3339, seconds } from '../../sim/time.ts';

/** How long a node may be silent (`--node-monitor-grace-period`). A node that has never reported gets longer. */
const GRACE_PERIOD = seconds(50);
const STARTUP_GRACE_PERIOD = seconds(60);

/** The conditions that become Unknown if the node is silent. */
const KUBELET_CONDITIONS = ['Ready', 'MemoryPressure', 'DiskPressure', 'PIDPressure'];

export interface Lease extends KubeObject {
  spec?: { renewTime?: string };
}

export const readyConditionOf = ({ status }: Node): NodeCondition | undefined =>
  status.conditions?.find(({ type }) => type === 'Ready');

export class NodeHealth {
  /** Each node's latest heartbeat timestamps, and when this controller first saw them. */
  readonly #reports = new Map<string, { readonly report: string; readonly at: Micros }>();

  isSilent(node: Node, lease: Lease | undefined, now: Micros): boolean {
    const { name = '' } = node.metadata;
    const ready = readyConditionOf(node);
    const report = `${ready?.lastHeartbeatTime} ${lease?.spec?.renewTime}`;
    const last = this.#reports.get(name);
    if (last?.report !== report) this.#reports.set(name, { report, at: now });
    return last?.report === report && now - last.at > (ready ? GRACE_PERIOD : STARTUP_GRACE_PERIOD);
  }

  forget(name: string): void {
    this.#reports.delete(name);
  }
}

/** Returns a silent node's conditions, with the ones that the kubelet reports set to Unknown. */
export function unknownConditions({ metadata, status }: Node, now: Micros): NodeCondition[] {
  const conditions = status.conditions ?? [];
  const neverReported = KUBELET_CONDITIONS.filter(
    (type) => !conditions.some((condition) => condition.type === type),
  );
  const lastTransitionTime = rfc3339(now);
  return [
    ...conditions.map((condition) =>
      KUBELET_CONDITIONS.includes(condition.type) && condition.status !== 'Unknown'
        ? {
            ...condition,
            status: 'Unknown',
            lastTransitionTime,
            reason: 'NodeStatusUnknown',
            message: 'Kubelet stopped posting node status.',
          }
        : condition,
    ),
    ...neverReported.map((type) => ({
      type,
      status: 'Unknown',
      ...(metadata.creationTimestamp && { lastHeartbeatTime: metadata.creationTimestamp }),
      lastTransitionTime,
      reason: 'NodeStatusNeverUpdated',
      message: 'Kubelet never posted node status.',
    })),
  ];
}
