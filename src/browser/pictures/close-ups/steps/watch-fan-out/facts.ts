/** What the trace says about watches: each write of a Pod, and what each watcher was sent about it. */
import type { Node, Pod, TraceEvent } from '#engine';
import { isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { type Author, objectsOf, podVersions, writesOf } from '../../../../../explain/questions/versions.ts';
import { isKubeletDown, isSchedulerDown } from '../store/outages.ts';

export interface PodWrite {
  readonly author: Author;
  readonly resourceVersion: number;
  readonly node?: string;
  /** The Pod's phase, or `Terminating` once it has a `deletionTimestamp`, or `Gone` for its removal. */
  readonly phase: string;
}

export interface Delivery {
  /** ADDED, MODIFIED or DELETED. Undefined if the watcher was sent nothing. */
  readonly type?: string;
  /** Whether the watcher was disconnected at the time of the write, so that any message arrived late. */
  readonly wasAway: boolean;
}

export interface Watcher {
  readonly role: 'scheduler' | 'kubelet' | 'reader';
  readonly node?: string;
  /** The selectors of a reader's watch. */
  readonly selector?: string;
  /** Whether the watch is open when the run ends. */
  readonly endsOpen: boolean;
  /** What the watcher received for each of `Facts.writes`, in the same order. */
  readonly deliveries: readonly Delivery[];
}

export interface Facts {
  readonly pod: string;
  readonly writes: readonly PodWrite[];
  readonly watchers: readonly Watcher[];
}

export const readerWatchOf = ({ watchers }: Facts): Watcher | undefined =>
  watchers.findLast(({ role }) => role === 'reader');

/** The most writes to show. If a Pod has more, those in the middle are dropped. */
const MAX_WRITES = 24;
const MAX_WATCHERS = 4;
/** The number of watches above which the trace omits the events sent to the reader's watches. */
const MAX_TRACED_WATCHES = 100;

type Sent = TraceEvent<'watch.sent'>;

export function read(run: Run, pod: string): Facts | undefined {
  const everyWrite = writesOf(run, pod);
  const all = everyWrite.slice(everyWrite.findLastIndex(isCreation));
  const last = all.at(-1);
  if (!last) return undefined;
  const removals = ofKind(run.events, 'etcd.deleted').filter(
    ({ id, data }) => id > last.id && data.key === last.data.key,
  );
  const changes = [...all, ...removals].toSpliced(MAX_WRITES / 2, all.length - MAX_WRITES);
  const authors = new Map(podVersions(run, pod).map(({ event, author }) => [event, author]));
  const writes = changes.map((change): PodWrite => {
    const isRemoval = change.kind === 'etcd.deleted';
    const { metadata, spec, status } = (isRemoval ? last : change).data.value as Pod;
    return {
      author: authors.get(change.id) ?? { name: 'API server', role: 'server' },
      resourceVersion: change.data.revision,
      phase: isRemoval ? 'Gone' : metadata.deletionTimestamp ? 'Terminating' : (status?.phase ?? 'Pending'),
      ...(spec.nodeName && { node: spec.nodeName }),
    };
  });

  const sent = ofKind(run.events, 'watch.sent').filter(
    ({ data: { object } }) =>
      object.kind === 'Pod' && `${object.metadata.namespace}/${object.metadata.name}` === pod,
  );
  const deliveries = (
    isTo: (message: Sent['data']) => boolean,
    isAway: (event: number) => boolean,
  ): Delivery[] =>
    changes.map(({ id, data: { revision } }) => {
      const message = sent.find(
        ({ data }) => isTo(data) && data.object.metadata.resourceVersion === String(revision),
      );
      const type = message && !isAway(message.id) ? message.data.type : undefined;
      return { wasAway: isAway(id), ...(type && { type }) };
    });
  const end = run.events.at(-1)?.id ?? 0;
  const scheduler: Watcher = {
    role: 'scheduler',
    endsOpen: !isSchedulerDown(run, end),
    deliveries: deliveries(
      ({ watcher }) => watcher === 'system:kube-scheduler',
      (id) => isSchedulerDown(run, id),
    ),
  };
  const readers = findReaderWatches(run)
    .slice(-2)
    .map(
      ({ selector, ids, isOpen }): Watcher => ({
        role: 'reader',
        endsOpen: isOpen(end),
        selector,
        deliveries: deliveries(
          ({ watch }) => ids.includes(watch),
          (id) => !isOpen(id),
        ),
      }),
    );
  const kubelets = nodesToShow(run, writes.at(-1)?.node)
    .slice(0, MAX_WATCHERS - 1 - readers.length)
    .map(
      (node): Watcher => ({
        role: 'kubelet',
        endsOpen: !isKubeletDown(run, node, end),
        node,
        deliveries: deliveries(
          ({ watcher }) => watcher === `system:node:${node}`,
          (id) => isKubeletDown(run, node, id),
        ),
      }),
    );
  return {
    pod: nameOf(pod),
    writes,
    watchers: [scheduler, ...kubelets, ...readers],
  };
}

/** Lists the nodes whose kubelets can be drawn, starting with the Pod's node. */
function nodesToShow(run: Run, podNode: string | undefined): string[] {
  const names = objectsOf<Node>(run, 'Node').map(({ metadata }) => metadata.name ?? '');
  const others = names.filter((name) => name !== podNode && name !== 'control-plane');
  return podNode && names.includes(podNode) ? [podNode, ...others] : others;
}

interface ReadersWatch {
  readonly selector: string;
  readonly ids: readonly number[];
  isOpen(event: number): boolean;
}

/** Finds the program's watches on Pods. Watches with the same selectors count as one that was reopened. */
function findReaderWatches({ events }: Run): ReadersWatch[] {
  const opened = ofKind(events, 'watch.opened').filter(
    (event) =>
      event.data.path.endsWith('/pods') &&
      !event.data.watcher.startsWith('system:') &&
      !isCausedByKubectl(event, events),
  );
  if (opened.length >= MAX_TRACED_WATCHES) return [];
  const closed = new Map(ofKind(events, 'watch.closed').map(({ id, data }) => [data.watch, id]));
  const selectorOf = ({ data }: TraceEvent<'watch.opened'>): string =>
    [data.fieldSelector, data.labelSelector].filter(Boolean).join(', ');
  return [...new Set(opened.map(selectorOf))].map((selector) => {
    const watches = opened.filter((watch) => selectorOf(watch) === selector);
    return {
      selector,
      ids: watches.map(({ data }) => data.watch),
      isOpen: (event) =>
        watches.some(
          ({ id, data }) => id <= event && event < (closed.get(data.watch) ?? Number.POSITIVE_INFINITY),
        ),
    };
  });
}

/**
 * Whether kubectl caused an event. Commands such as `kubectl delete` open watches that aren't the reader's.
 */
function isCausedByKubectl(event: TraceEvent | undefined, events: readonly TraceEvent[]): boolean {
  if (event?.kind === 'request.sent') return event.actor === 'kubectl';
  return event?.cause ? isCausedByKubectl(events[event.cause - 1], events) : false;
}
