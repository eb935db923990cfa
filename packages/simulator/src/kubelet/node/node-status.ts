/** The conditions of a node. Source: pkg/kubelet/kubelet_node_status.go, nodestatus/setters.go and runtime.go, 1.36.4. */

import type { Node } from '../../api/generated/core-v1.ts';
import { StatusError } from '../../api/status.ts';
import { formatDuration, micros, rfc3339, seconds } from '../../sim/time.ts';
import type { WorkerContext } from '../worker-context.ts';

/**
 * How long polls of the runtime may fail before the node reports that the runtime is down, and before it also
 * reports PLEG (the Pod lifecycle event generator, which polls) as unhealthy.
 */
const RUNTIME_MICROS_MAX = seconds(30);
const PLEG_MICROS_MAX = seconds(180);

export interface Condition {
  readonly type: string;
  readonly status: string;
  readonly reason: string;
  readonly message: string;
}

export function nodeConditionsOf({ sim, pleg, hasMemoryPressure, networkError }: WorkerContext): Condition[] {
  const silence = micros(sim.now - pleg.relistedAt);
  const problems = [
    silence > RUNTIME_MICROS_MAX && 'container runtime is down',
    silence > PLEG_MICROS_MAX &&
      `PLEG is not healthy: pleg was last seen active ${formatDuration(silence)} ago; threshold is 3m0s`,
    networkError,
  ]
    .filter(Boolean)
    .map(String);
  return [
    hasMemoryPressure
      ? [
          'MemoryPressure',
          'True',
          'KubeletHasInsufficientMemory',
          'kubelet has insufficient memory available',
        ]
      : ['MemoryPressure', 'False', 'KubeletHasSufficientMemory', 'kubelet has sufficient memory available'],
    ['DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'],
    ['PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'],
    problems.length > 0
      ? ['Ready', 'False', 'KubeletNotReady', problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]]
      : ['Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'],
  ].map(([type = '', status = '', reason = '', message = '']) => ({ type, status, reason, message }));
}

/** Asks the runtime whether it can give Pods a network. */
export async function checkNetwork(context: WorkerContext): Promise<void> {
  if (context.cri.refusal) return;
  const { conditions } = (await context.cri.poll('Status', {})).status;
  const broken = conditions.find(({ type, status }) => type === 'NetworkReady' && !status);
  context.networkError =
    broken &&
    `container runtime network not ready: NetworkReady=false reason:${broken.reason} message:${broken.message}`;
}

export function recordConditionEvent({ events, node, nodeName }: WorkerContext, { reason }: Condition): void {
  const event = reason.replace('Kubelet', 'Node');
  events.record(node, 'Normal', event, `Node ${nodeName} status is now: ${event}`);
}

/**
 * Writes the node's conditions to the API server, and its addresses if the Node has lost its IP. Returns false
 * if that fails, as it does for a deleted Node.
 */
export async function reportNode(context: WorkerContext): Promise<boolean> {
  const { sim, client, nodeName, hostIP } = context;
  const path = `/api/v1/nodes/${nodeName}`;
  try {
    const { conditions: stored = [], addresses = [] } = (await client.get<Node>(path)).status;
    const time = rfc3339(sim.now);
    const current = nodeConditionsOf(context);
    const changed = current.filter(
      ({ type, status }) => stored.find((old) => old.type === type)?.status !== status,
    );
    context.node = await client.patch<Node>(`${path}/status`, 'application/strategic-merge-patch+json', {
      status: {
        ...(!addresses.some(({ type }) => type === 'InternalIP') && {
          addresses: [
            { type: 'InternalIP', address: hostIP },
            { type: 'Hostname', address: nodeName },
          ],
        }),
        '$setElementOrder/conditions': current.map(({ type }) => ({ type })),
        conditions: current.map((condition) => ({
          ...condition,
          lastHeartbeatTime: time,
          ...(changed.includes(condition) && { lastTransitionTime: time }),
        })),
      },
    });
    for (const condition of changed) recordConditionEvent(context, condition);
    return true;
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    return false;
  }
}
