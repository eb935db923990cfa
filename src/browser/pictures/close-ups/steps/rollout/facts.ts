/**
 * Reads from a trace what happens to a Service's Pods and requests during a rollout. A "rule" is kube-proxy's
 * route to one Pod. Times are in ms since the first change to a Pod or a rule.
 */

import type { EndpointSlice } from '@one-pod/simulator/api/generated/discovery-v1.ts';
import type { Pod, TraceEvent } from '#engine';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { writesOf } from '../../../../../explain/questions/versions.ts';
import { msOf, type Period, spansOf } from '../pod-status/spans.ts';

export interface RolloutBackend {
  /** `old` or `new`, with a number if there are several. An old Pod was there before the first request. */
  readonly label: string;
  readonly createdAt: number;
  /** When the Pod was marked for deletion (`deletedAt`), and when it was removed from etcd (`goneAt`). */
  readonly deletedAt: number | undefined;
  readonly goneAt: number | undefined;
  readonly preStopSeconds: number;
  /**
   * The periods in which the Pod's program listens, the EndpointSlice lists it as ready, and the client's
   * node has a rule for it.
   */
  readonly listening: readonly Period[];
  readonly ready: readonly Period[];
  readonly routed: readonly Period[];
  /** Whether the Pod still has a rule when the run ends. */
  readonly endsRouted: boolean;
}

/** One request to the Service. `backend` is an index into `backends`, or -1 if it went to none of them. */
export type RolloutRequest = readonly [at: number, backend: number, isAnswered: boolean];

/** A sync of kube-proxy on the client's node: when it learned of a change, and when the rules were written. */
export type ProxySync = Period;

/** Why a request was lost: its Pod had stopped listening or hadn't started to, or the rules had no Pod. */
export type LossReason = 'stopped' | 'early' | 'no rule' | 'other';

export interface Facts {
  /** The time on the cluster's clock from which all other times count. */
  readonly zero: number;
  readonly axis: Period;
  readonly backends: readonly RolloutBackend[];
  readonly moreBackends: number;
  readonly requests: readonly RolloutRequest[];
  readonly syncs: readonly ProxySync[];
  /**
   * Whether every old Pod was deleted before the first new one was created, as with the strategy Recreate.
   */
  readonly deletesFirst: boolean;
  /**
   * The total time in which rules led to Pods that weren't listening, since the first request. Includes Pods
   * that aren't drawn.
   */
  readonly gapMs: number;
  readonly lost: Readonly<Record<LossReason, number>>;
}

const MAX_BACKENDS = 4;
const MAX_REQUESTS = 600;
const MAX_SYNCS = 30;
const MARGIN_MS = 600;

type Traffic = TraceEvent<'traffic.sent'>;

const subjectOf = ({ data }: Traffic): string => `Service ${data.service?.replace(/^default\//, '')}`;
const trafficIn = ({ events }: Run): Traffic[] =>
  ofKind(events, 'traffic.sent').filter(({ data }) => data.service !== undefined);

export const subjects = (run: Run): string[] => [...new Set(trafficIn(run).map(subjectOf))];

export function read(run: Run, subject: string): Facts | undefined {
  const all = trafficIn(run).filter((event) => subjectOf(event) === subject);
  // Each node has its own rules, so the picture follows the first client's node.
  const { service = '', node } = all[0]?.data ?? {};
  if (node === undefined) return undefined;
  const traffic = all.filter(({ data }) => data.node === node).sort((a, b) => a.data.sentAt - b.data.sentAt);
  const sentAt = (event: Traffic | undefined): number => msOf({ at: event?.data.sentAt ?? 0 });
  const busy = { from: sentAt(traffic[0]), to: sentAt(traffic.at(-1)) + 1 };
  const syncs = ofKind(run.events, 'proxy.synced').filter(({ data }) => data.node === node);
  const histories = readBackendHistories(run, service, syncs).filter(
    ({ goneAt = Infinity }) => goneAt > busy.from,
  );

  const changes = histories.flatMap(changesOf).filter((at) => at > busy.from && at < busy.to);
  const zero = changes.length > 0 ? Math.min(...changes) : busy.from;
  const end = changes.length > 0 ? Math.min(Math.max(...changes) + MARGIN_MS, busy.to) : busy.to;
  const axis = { from: Math.max(busy.from - zero, -MARGIN_MS), to: Math.max(end - zero, MARGIN_MS) };
  const shown = histories.slice(0, MAX_BACKENDS);

  const firstNew = histories.find(({ createdAt }) => createdAt > busy.from)?.createdAt ?? -Infinity;
  const old = histories.filter(({ createdAt }) => createdAt <= busy.from);

  const lost = { stopped: 0, early: 0, 'no rule': 0, other: 0 };
  const requests = traffic.map((event): RolloutRequest => {
    const { endpoint, outcome } = event.data;
    const at = sentAt(event);
    const history = histories.findLast(({ key, createdAt }) => key === endpoint?.pod && createdAt <= at);
    if (outcome !== 'answered') lost[endpoint ? findLossReason(history, at) : 'no rule']++;
    return [at - zero, history ? shown.indexOf(history) : -1, outcome === 'answered'];
  });
  return {
    zero,
    axis,
    backends: shown.map((history, index) => {
      const oldCount = shown.filter(({ createdAt }) => createdAt <= busy.from).length;
      const [age, number] = index < oldCount ? ['old', index + 1] : ['new', index - oldCount + 1];
      const hasSeveral = oldCount > 1 || shown.length - oldCount > 1;
      return backendOf(history, hasSeveral ? `${age} ${number}` : age, zero);
    }),
    moreBackends: histories.length - shown.length,
    requests: downsample(requests.filter(([at]) => at >= axis.from && at <= axis.to)),
    syncs: syncs
      .map((sync) => ({ from: msOf({ at: sync.data.requestedAt }) - zero, to: msOf(sync) - zero }))
      .filter(({ from, to }) => to >= axis.from && from <= axis.to)
      .slice(0, MAX_SYNCS),
    deletesFirst: old.length > 0 && old.every(({ deletedAt = Infinity }) => deletedAt < firstNew),
    gapMs: histories
      .flatMap(gapsOf)
      .reduce((sum, { from, to }) => sum + Math.max(0, to - Math.max(from, busy.from)), 0),
    lost,
  };
}

/** A backend whose times are still on the cluster's clock, instead of relative to the first change. */
interface BackendHistory extends Omit<RolloutBackend, 'label'> {
  readonly key: string;
}

/** The Pods that the Service's EndpointSlices ever listed, oldest first. */
function readBackendHistories(
  run: Run,
  service: string,
  syncs: readonly TraceEvent<'proxy.synced'>[],
): BackendHistory[] {
  const namespace = service.split('/')[0];
  const slices = new Map<string, EndpointSlice>();
  const listings = ofKind(run.events, 'etcd.put', 'etcd.deleted').flatMap((event) => {
    if (!event.data.key.startsWith(`/registry/endpointslices/${namespace}/`)) return [];
    const slice = 'value' in event.data ? (event.data.value as EndpointSlice) : undefined;
    if (slice?.metadata.labels?.['kubernetes.io/service-name'] === nameOf(service))
      slices.set(event.data.key, slice);
    else if (!slices.delete(event.data.key)) return [];
    return { at: msOf(event), endpoints: [...slices.values()].flatMap(({ endpoints }) => endpoints ?? []) };
  });
  const references = new Map(
    listings.flatMap(({ endpoints }) => endpoints.map(({ targetRef }) => [targetRef?.uid, targetRef?.name])),
  );
  const ports = ofKind(run.events, 'port.opened', 'port.closed');
  const containers = ofKind(run.events, 'container.state').filter(({ data }) => data.container !== 'pause');
  const reached = new Set([
    ...ports.map(({ data }) => data.pod),
    ...trafficIn(run).map(({ data }) => data.endpoint?.pod),
  ]);
  const removals = ofKind(run.events, 'etcd.deleted');
  const periods = (changes: readonly (readonly [at: number, isOn: boolean])[]): Period[] =>
    spansOf(
      changes.map(([at, isOn]) => ({ at, state: String(isOn) })),
      { from: 0, to: msOf(run.events.at(-1) ?? { at: 0 }) + MARGIN_MS },
    ).flatMap(({ state, from, to }) => (state === 'true' ? { from, to } : []));

  const histories = [...references].flatMap(([uid, name]): BackendHistory | [] => {
    const key = `${namespace}/${name}`;
    const writes = writesOf(run, key).filter(({ data }) => (data.value as Pod).metadata.uid === uid);
    const versions = writes.map(({ data }) => data.value as Pod);
    const [first] = writes;
    if (!first) return [];
    const address = versions.findLast(({ status }) => status.podIP)?.status.podIP ?? '';
    const deleted = writes[versions.findIndex(({ metadata }) => metadata.deletionTimestamp)];
    const gone = removals.find(({ id, data }) => id > first.id && data.key === first.data.key);
    // Ignore the events of a later Pod with the same name, such as a StatefulSet's replacement.
    const next = writesOf(run, key).find(({ id }) => gone && id > gone.id);
    const isAboutThisPod = ({ id, data }: { id: number; data: { pod: string } }): boolean =>
      data.pod === key && id > first.id && id < (next?.id ?? Infinity);
    const routed = periods(
      syncs.map((sync) => [
        msOf(sync),
        sync.data.rules.some(
          (rule) =>
            rule.service === service &&
            rule.endpoints.some((endpoint) => endpoint.pod === key && endpoint.address === address),
        ),
      ]),
    );
    return {
      key,
      createdAt: msOf(first),
      deletedAt: deleted && msOf(deleted),
      goneAt: gone && msOf(gone),
      preStopSeconds: versions[0]?.spec.containers[0]?.lifecycle?.preStop?.sleep?.seconds ?? 0,
      // A server that never got a connection has no port events, so assume that it listens while its
      // container runs.
      listening: periods(
        reached.has(key)
          ? ports
              .filter(isAboutThisPod)
              .map(({ at, data }) =>
                'since' in data ? [msOf({ at: data.since }), true] : [msOf({ at }), false],
              )
          : containers.filter(isAboutThisPod).map((event) => [msOf(event), event.data.state === 'running']),
      ),
      ready: periods(
        listings.map(({ at, endpoints }) => [
          at,
          endpoints.some(
            ({ targetRef, conditions }) => targetRef?.uid === uid && conditions?.ready !== false,
          ),
        ]),
      ),
      routed,
      endsRouted: isDuring(routed, msOf(run.events.at(-1) ?? { at: 0 })),
    };
  });
  return histories.sort((a, b) => a.createdAt - b.createdAt);
}

const changesOf = ({ createdAt, listening, routed }: BackendHistory): number[] => [
  createdAt,
  ...[...listening, ...routed].flatMap(({ from, to }) => [from, to]),
];

function findLossReason(history: BackendHistory | undefined, at: number): LossReason {
  if (!history) return 'other';
  // Also check slightly later, because a connection takes about a millisecond to arrive.
  if (isDuring(history.listening, at) && isDuring(history.listening, at + 2)) return 'other';
  return history.listening.some(({ from }) => from < at) || at >= (history.deletedAt ?? Infinity)
    ? 'stopped'
    : 'early';
}

function backendOf({ key: _key, ...history }: BackendHistory, label: string, zero: number): RolloutBackend {
  const shifted = (periods: readonly Period[]): Period[] =>
    periods.slice(0, MAX_SYNCS).map(({ from, to }) => ({ from: from - zero, to: to - zero }));
  return {
    ...history,
    label,
    createdAt: history.createdAt - zero,
    deletedAt: history.deletedAt && history.deletedAt - zero,
    goneAt: history.goneAt && history.goneAt - zero,
    listening: shifted(history.listening),
    ready: shifted(history.ready),
    routed: shifted(history.routed),
  };
}

/**
 * Reduces the requests to `MAX_REQUESTS`. Answered and lost ones are sampled separately, to keep rare losses.
 */
function downsample(requests: readonly RolloutRequest[]): readonly RolloutRequest[] {
  if (requests.length <= MAX_REQUESTS) return requests;
  return [true, false]
    .flatMap((wanted) => {
      const some = requests.filter(([, , isAnswered]) => isAnswered === wanted);
      return some.filter((_, index) => index % Math.ceil(some.length / (MAX_REQUESTS / 2)) === 0);
    })
    .sort(([a], [b]) => a - b);
}

export const isDuring = (periods: readonly Period[], at: number): boolean =>
  periods.some(({ from, to }) => from <= at && at < to);

/** Returns the periods in which a Pod has a rule, but isn't listening. */
export function gapsOf({ routed, listening }: Pick<RolloutBackend, 'routed' | 'listening'>): Period[] {
  const edges = [...routed, ...listening].flatMap(({ from, to }) => [from, to]).sort((a, b) => a - b);
  return edges.flatMap((from, index) => {
    const to = edges[index + 1] ?? from;
    return to > from && isDuring(routed, from) && !isDuring(listening, from) ? { from, to } : [];
  });
}

/** Whether a Pod stops listening before its rule is removed, even if no request was lost as a result. */
export const stopsTooSoon = ({ listening, routed }: RolloutBackend): boolean =>
  listening.length > 0 && (routed.at(-1)?.to ?? -Infinity) > (listening.at(-1)?.to ?? 0);

export const hasDeletion = ({ backends }: Facts): boolean =>
  backends.some(({ deletedAt }) => deletedAt !== undefined);

export const countLostRequests = ({ lost }: Facts): number =>
  Object.values(lost).reduce((sum, count) => sum + count);

export const formatTenthsOfSeconds = (ms: number): string => `${(ms / 1000).toFixed(1)}\u00a0s`;
