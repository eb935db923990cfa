/** Reads what has become of one Pod in a chapter's run, in the database and on the nodes. */
import type { Sandbox } from '../../compact/chapters/chapter-log.ts';
import type { KubeObject } from '../../compact/objects.ts';
import { formatList, withPeriod } from '../words.ts';
import { type ClusterState, type EventOf, eventsOfType, listSandboxes } from './cluster-at.ts';

export interface PodFacts {
  readonly stored: KubeObject | undefined;
  /** The node that the stored Pod names. */
  readonly node: string | undefined;
  /** The Pod's latest sandbox. A deleted Pod can still have one. */
  readonly sandbox: Sandbox | undefined;
  /** The nodes that have a sandbox for the Pod, whichever node it names. */
  readonly hosts: readonly string[];
  /** The stored Pod's events since its creation. Leaves out those of a deleted Pod that had the same name. */
  readonly history: ClusterState['events'];
  readonly rejection: EventOf<'rejected'> | undefined;
  /** Whether a runtime has pulled an image for the Pod. */
  readonly isPulled: boolean;
  /** The result of the last `curl`, unless something has happened to the Pod since. */
  readonly answer: EventOf<'curl'> | undefined;
}

export const subjectOf = (event: ClusterState['events'][number]): string =>
  'object' in event ? event.object.metadata.name : 'pod' in event ? event.pod : '';

export function readPodFacts(cluster: ClusterState, name: string): PodFacts {
  const own = { ...cluster, events: cluster.events.filter((event) => subjectOf(event) === name) };
  const stored = cluster.pods.get(name);
  const node = stored?.spec?.nodeName;
  const sandboxes = stored
    ? cluster.runtimes.get(node ?? '')?.sandboxes.filter(({ address }) => !cluster.orphans.has(address))
    : listSandboxes(cluster.runtimes);
  const last = own.events.at(-1);
  const deletedAt = own.events.findLastIndex(({ type }) => type === 'deleted');
  const createdAt = own.events.findIndex(({ type }, at) => type === 'stored' && at > deletedAt);
  return {
    stored,
    node,
    sandbox: sandboxes?.findLast(({ pod }) => pod === name),
    hosts: [...cluster.runtimes]
      .flatMap(([host, { sandboxes }]) => (sandboxes.some(({ pod }) => pod === name) ? host : []))
      .sort(),
    history: stored ? own.events.slice(createdAt) : [],
    rejection: eventsOfType(own, 'rejected').at(-1),
    isPulled: eventsOfType(own, 'runtime').some(({ action, refusal }) => action === 'pull' && !refusal),
    answer: last?.type === 'curl' ? last : undefined,
  };
}

export const imageOf = (pod: KubeObject | undefined): string | undefined => pod?.spec?.containers?.[0]?.image;

export const statusOf = ({ status }: KubeObject): string => `${status?.reason ?? status?.phase ?? 'Pending'}`;

export const hasStatus = ({ status }: KubeObject): boolean => (status?.reason ?? status?.phase) !== undefined;

export const teamOf = (pod: KubeObject | undefined): string | undefined => pod?.metadata.labels?.['team'];

export const formatPoints = (points: number): string => `${Number(points.toPrecision(6))}`;

/** Says that a Pod isn't stored, and why, if it was rejected. */
export function describeAbsence(cluster: ClusterState, name: string): string {
  const { rejection } = readPodFacts(cluster, name);
  return rejection?.request === 'create'
    ? withPeriod(`${name} is rejected: ${rejection.message}`)
    : `The database has no ${name}.`;
}

/** Returns the names of the deleted Pods that still have a sandbox. */
export const findLeftBehind = ({ runtimes, orphans }: ClusterState): string[] => [
  ...new Set(listSandboxes(runtimes).flatMap(({ pod, address }) => (orphans.has(address) ? pod : []))),
];

export function describeLeftBehind({ pods }: ClusterState, names: readonly string[]): string {
  const [name = ''] = names;
  if (names.length > 1) return `${formatList(names)} are deleted, but each is still on its node.`;
  return pods.has(name)
    ? `The deleted ${name} is still on its node: the new one has its name, but another \`metadata.uid\`.`
    : `${name} is deleted, but it’s still on its node.`;
}

/** A stored status that the Pod's node contradicts. */
export interface FalseStatus {
  /** The phase or the reason that's untrue. */
  readonly claim: string;
  /** What the column STATUS of `kubectl get pods` has. */
  readonly shown: string;
  readonly truth: 'not started' | 'running' | 'exited' | 'pulled';
}

export function findFalseStatus({ stored, sandbox, isPulled }: PodFacts): FalseStatus | undefined {
  if (!stored || !hasStatus(stored)) return undefined;
  const shown = statusOf(stored);
  const state = sandbox?.container;
  if (state === 'running') return shown === 'Running' ? undefined : { claim: shown, shown, truth: state };
  if (state === 'exited') return shown === 'Running' ? { claim: shown, shown, truth: state } : undefined;
  if ([shown, stored.status?.phase].includes('Running') && !sandbox?.restarts)
    return { claim: 'Running', shown, truth: 'not started' };
  return shown === 'ErrImagePull' && isPulled ? { claim: shown, shown, truth: 'pulled' } : undefined;
}
