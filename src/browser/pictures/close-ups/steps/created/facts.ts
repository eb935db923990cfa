/**
 * Extracts step 11's data from the trace: what was stored by the time of `201 Created`, and what the
 * scheduler and kubelet did afterward.
 */
import type { Pod, TraceEvent } from '#engine';
import { truncateAtDeletion } from '../../../../../explain/questions/deletion.ts';
import { isReady } from '../../../../../explain/questions/pod-state.ts';
import { podCreates } from '../../../../../explain/questions/requests.ts';
import {
  aboutPod,
  causesOf,
  nameOf,
  ofKind,
  ofRequest,
  type Run,
} from '../../../../../explain/questions/run.ts';
import { objectsOf, writesOf } from '../../../../../explain/questions/versions.ts';
import { isKubeletDown, isSchedulerDown } from '../store/outages.ts';

/** A version of the Pod in etcd. Times are microseconds since the command began. */
export interface Version {
  readonly at: number;
  readonly image: string;
  readonly node?: string;
  readonly phase: string;
  /** Why a container isn't running. */
  readonly reason?: string;
  readonly isReady: boolean;
}

export interface Facts {
  readonly pod: string;
  /** kubectl, or whoever else sent the Pod. */
  readonly client: string;
  /** When the client was done, and what it printed about the Pod. */
  readonly done: { readonly at: number; readonly words: string };
  /** Whether the API server's answer has a Warning header. */
  readonly hasWarning?: true;
  /** The Pod as it was first stored. Undefined for a dry run. */
  readonly stored?: Version;
  /** The Pod after the scheduler bound it to a node. */
  readonly bound?: Version;
  /** The Pod after the kubelet's last status update. */
  readonly reported?: Version;
  /** When the Pod's first container started. */
  readonly startedAt?: number;
  /**
   * The exit code of the last container to end, if none is still running. Ignores exits caused by deleting
   * the Pod.
   */
  readonly exitCode?: number | undefined;
  readonly foundNoNode: boolean;
  /** Whether the run ended before a scheduler could have picked a node. */
  readonly endsEarly: boolean;
  /** Whether the Pod names a node that the cluster doesn't have. */
  readonly isNodeUnknown: boolean;
  readonly isDeleted: boolean;
  readonly isSchedulerStopped: boolean;
  readonly isKubeletStopped: boolean;
}

export const STATUS = '201 Created';

/** The time after which a running scheduler would certainly have picked a node. */
const SCHEDULING_US = 500_000;

export function read(run: Run, pod: string): Facts | undefined {
  const request = podCreates(run)
    .filter((create) => create.pod === pod)
    .map((create) => ofRequest(run, create.request))
    .findLast((events) => ofKind(events, 'response.sent')[0]?.data.status === 201);
  const [first, response] = [request?.[0], request?.at(-1)];
  if (!first || !response) return undefined;
  const client = first.kind === 'request.sent' ? first.actor : 'client';
  const [command] = client === 'kubectl' ? ofKind([...causesOf(run, first)], 'command.started') : [];
  const finished = ofKind(run.events, 'command.finished').find(
    ({ id, data }) => id > response.id && data.line === command?.data.line,
  );
  const start = (command ?? first).at;
  const printed = finished?.data.stdout
    .split('\n')
    .find((line) => line.startsWith(`pod/${nameOf(pod)} created`));

  const writes = writesOf(run, pod).filter(({ id }) => id > first.id);
  const versions = writes.map((write) => versionOf(write, start));
  const [stored] = versions;
  const bound = stored?.node ? undefined : versions.find(({ node }) => node);
  const report = writes.findLast(({ data }) => {
    const { metadata, status } = data.value as Pod;
    return !metadata.deletionTimestamp && (status?.startTime ?? status?.reason);
  });
  const later = aboutPod(run, pod).filter(({ id }) => id > first.id);
  const started = ofKind(later, 'container.state').find(
    ({ data }) => data.state === 'running' && isContainerOf(writes[0], data.container),
  );
  return {
    pod: nameOf(pod),
    client,
    done: { at: (printed && finished ? finished : response).at - start, words: printed ?? STATUS },
    ...(ofKind(request ?? [], 'response.sent').some(({ data }) => data.warnings?.length) && {
      hasWarning: true,
    }),
    ...(stored && { stored }),
    ...(bound && { bound }),
    ...(report && { reported: versionOf(report, start) }),
    ...(started && {
      startedAt: started.at - start,
      exitCode: exitCodeOf(truncateAtDeletion(run, pod), pod, started.id),
    }),
    isNodeUnknown:
      !!stored?.node &&
      !report &&
      !objectsOf(run, 'Node').some(({ metadata }) => metadata.name === stored.node),
    isDeleted: ofKind(run.events, 'etcd.deleted').some(
      ({ id, data }) => id > first.id && data.key === writes[0]?.data.key,
    ),
    endsEarly: (run.events.at(-1)?.at ?? 0) - response.at < SCHEDULING_US,
    foundNoNode: !bound && ofKind(later, 'cycle.failed').length > 0,
    isSchedulerStopped: !bound && isSchedulerDown(run, response.id),
    // Until the Pod has a node, the picture shows the first node's kubelet.
    isKubeletStopped:
      !report && isKubeletDown(run, versions.at(-1)?.node ?? 'node-1', writes.at(-1)?.id ?? response.id),
  };
}

function exitCodeOf(run: Run, pod: string, since: number): number | undefined {
  const states = ofKind(aboutPod(run, pod), 'container.state')
    .filter(({ id, data }) => id >= since && data.container !== 'pause' && data.state !== 'created')
    .map(({ data }) => data);
  const latest = new Map(states.map(({ container, state }) => [container, state]));
  return [...latest.values()].includes('running') ? undefined : states.at(-1)?.exitCode;
}

const isContainerOf = (write: TraceEvent<'etcd.put'> | undefined, container: unknown): boolean =>
  (write?.data.value as Pod | undefined)?.spec.containers.some(({ name }) => name === container) ?? false;

function versionOf({ at, data }: TraceEvent<'etcd.put'>, start: number): Version {
  const { spec, status } = data.value as Pod;
  const states = status?.containerStatuses?.map(({ state }) => state) ?? [];
  const ended = states.every((state) => state?.terminated) ? states[0]?.terminated : undefined;
  const reason = (states.find((state) => state?.waiting)?.waiting ?? ended)?.reason;
  return {
    at: at - start,
    image: spec.containers[0]?.image ?? '',
    phase: status?.phase ?? 'Pending',
    isReady: isReady(data.value),
    ...(spec.nodeName && { node: spec.nodeName }),
    ...(reason && { reason }),
  };
}
