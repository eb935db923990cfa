/** A Pod as `kubectl get pods` shows it. Source: pkg/printers/internalversion/printers.go `printPod`. */

import type { ContainerState, ContainerStatus, Pod } from '../../../api/generated/core-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { age } from '../../../api/tables.ts';
import type { Micros } from '../../../sim/time.ts';
import type { TablePrinter } from '../../resource.ts';
import { ageColumn, column, nameColumn, table, wideColumn } from '../columns.ts';

export const podTable: TablePrinter<Pod> = {
  ...table<Pod>(
    nameColumn,
    column('Ready', readyText),
    column('Status', (pod) => summarize(pod).reason),
    column('Restarts', restartsText),
    ageColumn,
    wideColumn('IP', ({ status }) => (status.podIPs?.[0]?.ip ?? status.podIP) || '<none>'),
    wideColumn('Node', ({ spec }) => spec.nodeName || '<none>'),
    wideColumn('Nominated Node', ({ status }) => status.nominatedNodeName || '<none>'),
    wideColumn('Readiness Gates', gatesText),
  ),
  rowConditions: podRowConditions,
};

function readyText(pod: DeepReadonly<Pod>): string {
  const { ready, total } = summarize(pod);
  return `${ready}/${total}`;
}

function restartsText(pod: DeepReadonly<Pod>, now: Micros): string {
  const { restarts, lastRestart } = summarize(pod);
  return restarts && lastRestart ? `${restarts} (${age(lastRestart, now)} ago)` : String(restarts);
}

function gatesText(pod: DeepReadonly<Pod>): string {
  const gates = pod.spec.readinessGates ?? [];
  const passed = gates.filter(({ conditionType }) => isTrue(pod, conditionType)).length;
  return gates.length > 0 ? `${passed}/${gates.length}` : '<none>';
}

function podRowConditions({ status }: DeepReadonly<Pod>): readonly unknown[] {
  const done = (reason: string, message: string): unknown[] => [
    { type: 'Completed', status: 'True', reason, message },
  ];
  if (status.phase === 'Succeeded') return done('Succeeded', 'The pod has completed successfully.');
  return status.phase === 'Failed' ? done('Failed', 'The pod failed.') : [];
}

interface Summary {
  ready: number;
  total: number;
  restarts: number;
  lastRestart: string | undefined;
  reason: string;
}

function summarize(pod: DeepReadonly<Pod>): Summary {
  const { metadata, spec, status } = pod;
  const sidecars = new Set((spec.initContainers ?? []).filter(isSidecar).map(({ name }) => name));
  const summary: Summary = {
    ready: 0,
    total: spec.containers.length + sidecars.size,
    restarts: 0,
    lastRestart: undefined,
    reason: status.reason || status.phase || '',
  };
  if (
    status.conditions?.some(({ type, reason }) => type === 'PodScheduled' && reason === 'SchedulingGated')
  ) {
    summary.reason = 'SchedulingGated';
  }
  const sidecarRestarts = { count: 0, last: undefined as string | undefined };
  let initializing = false;
  const statuses = status.initContainerStatuses ?? [];
  for (const [index, container] of statuses.entries()) {
    summary.restarts += container.restartCount;
    summary.lastRestart = later(summary.lastRestart, container);
    if (sidecars.has(container.name)) {
      sidecarRestarts.count += container.restartCount;
      sidecarRestarts.last = later(sidecarRestarts.last, container);
    }
    const { terminated, waiting } = container.state ?? {};
    if (terminated?.exitCode === 0) continue;
    if (sidecars.has(container.name) && container.started) {
      if (container.ready) summary.ready++;
      continue;
    }
    if (terminated) summary.reason = `Init:${terminationReason(terminated)}`;
    else if (waiting?.reason && waiting.reason !== 'PodInitializing')
      summary.reason = `Init:${waiting.reason}`;
    else summary.reason = `Init:${index}/${spec.initContainers?.length ?? 0}`;
    initializing = true;
    break;
  }
  if (!initializing || isTrue(pod, 'Initialized')) {
    summary.restarts = sidecarRestarts.count;
    summary.lastRestart = sidecarRestarts.last;
    let running = false;
    let failure: string | undefined;
    for (const container of [...(status.containerStatuses ?? [])].reverse()) {
      summary.restarts += container.restartCount;
      summary.lastRestart = later(summary.lastRestart, container);
      const { terminated, waiting, running: alive } = container.state ?? {};
      if (waiting?.reason) summary.reason = waiting.reason;
      else if (terminated) {
        summary.reason = terminationReason(terminated);
        if (terminated.exitCode !== 0) failure = summary.reason;
      } else if (container.ready && alive) {
        running = true;
        summary.ready++;
      }
    }
    if (summary.reason === 'Completed')
      summary.reason =
        running && isTrue(pod, 'Ready') ? 'Running' : (failure ?? (running ? 'NotReady' : 'Completed'));
  }
  if (metadata.deletionTimestamp && status.reason === 'NodeLost') summary.reason = 'Unknown';
  else if (metadata.deletionTimestamp && status.phase !== 'Failed' && status.phase !== 'Succeeded')
    summary.reason = 'Terminating';
  return summary;
}

const isSidecar = ({ restartPolicy }: { readonly restartPolicy?: string }): boolean =>
  restartPolicy === 'Always';

/** Why a container terminated: its reason, or else its signal or exit code. */
function terminationReason({ reason, signal, exitCode }: NonNullable<ContainerState['terminated']>): string {
  if (reason) return reason;
  return signal ? `Signal:${signal}` : `ExitCode:${exitCode}`;
}

/** The later of a time and the end of a container's last run. */
function later(time: string | undefined, { lastState }: DeepReadonly<ContainerStatus>): string | undefined {
  const finished = lastState?.terminated?.finishedAt;
  return finished && (!time || finished > time) ? finished : time;
}

const isTrue = ({ status }: DeepReadonly<Pod>, type: string): boolean =>
  status.conditions?.some((condition) => condition.type === type && condition.status === 'True') ?? false;
