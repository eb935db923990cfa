/** Reads who wrote each version of the story's objects, and which watchers were notified. */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { KubeObject } from '@one-pod/simulator/api/object.ts';
import { ownerKinds, type Workload } from '../../manifest/workloads.ts';
import { conditionOf, containerStatusesOf, isReady } from '../../questions/pod-state.ts';
import { clientOf, type Author as VersionAuthor } from '../../questions/versions.ts';
import type { StoryAuthor, StoryNode, StoryWatcher, StoryWrite } from '../story.ts';
import { requestOf } from './passage.ts';
import type { ObjectVersion, RunIndex, StoredObject } from './run.ts';

export interface VersionWrite extends StoryWrite {
  readonly version: ObjectVersion;
}

/**
 * Maps an author to the role that the story shows. Defaults, and hooks other than the reader's webhook, count
 * as the API server.
 */
export const storyAuthor = ({ name, role }: VersionAuthor, webhook?: string): StoryAuthor =>
  role === 'defaults' || (role === 'reader' && name !== webhook) ? 'server' : role;

function writerOf(run: RunIndex, version: ObjectVersion): Pick<StoryWrite, 'author' | 'by'> {
  const sent = requestOf(run, version);
  const client = clientOf(run.ofRequest(sent?.data.request ?? 0));
  return { author: storyAuthor(client), by: (client.role === 'kubelet' && sent?.actor) || client.name };
}

export const readStoryWrites = (
  run: RunIndex,
  objects: readonly StoredObject[],
  until: number,
): VersionWrite[] =>
  objects
    .flatMap(({ versions }) =>
      versions
        .filter(({ at }) => at <= until)
        .map((version, index) => ({
          ...writerOf(run, version),
          kind: version.object.kind,
          name: version.object.metadata.name ?? '',
          creates: index === 0,
          says: summarizeChange(version.object, versions[index - 1]?.object),
          sentAt: run.timeOf(requestOf(run, version)) ?? version.at,
          storedAt: version.at,
          version,
        })),
    )
    .sort((a, b) => a.version.put.id - b.version.put.id);

/** Summarizes a write by its most important new line, such as `nodeName: node-1`. */
function summarizeChange(object: KubeObject, before: KubeObject | undefined): string {
  if (!before) return `kind: ${object.kind}`;
  const known = keyLines(before);
  return (
    keyLines(object).find((line) => !known.includes(line)) ?? newCondition(object, before) ?? 'status: …'
  );
}

const newCondition = (object: Workload, before: Workload): string | undefined =>
  object.status?.conditions?.find(
    ({ type, status }) =>
      status === 'True' &&
      !before.status?.conditions?.some((old) => old.type === type && old.status === status),
  )?.type;

function keyLines(object: KubeObject): string[] {
  const lines =
    object.kind === 'Pod' ? podLines(object as Pod) : Object.entries((object as Workload).status ?? {});
  return lines.flatMap(([key, value]) =>
    value === undefined || typeof value === 'object' || /Generation|Revision|Time$/.test(key)
      ? []
      : `${key}: ${value}`,
  );
}

function podLines(pod: Pod): [string, unknown][] {
  const { phase, podIP } = pod.status ?? {};
  const reasons = containerStatusesOf(pod).map(({ state }): [string, unknown] => [
    'reason',
    (state?.waiting ?? state?.terminated)?.reason,
  ]);
  return [
    ['nodeName', pod.spec.nodeName],
    ['reason', conditionOf(pod, 'PodScheduled')?.reason],
    ...reasons.filter(([, reason]) => reason !== 'PodInitializing' || !podIP),
    ['phase', phase],
    ['podIP', podIP],
    ['ready', isReady(pod) || undefined],
  ];
}

/**
 * Lists the watchers to show: the scheduler, the owners' controllers and the kubelets. For a bare Pod, the
 * Deployment and ReplicaSet controllers serve as examples.
 */
export function readWatchers(
  run: RunIndex,
  ownerKindNames: readonly string[],
  nodes: readonly StoryNode[],
  writes: readonly VersionWrite[],
): StoryWatcher[] {
  const copiesFor = (user: string, kinds: readonly string[]): StoryWatcher['copies'] => {
    const sent = new Map(
      run
        .ofKind('watch.sent')
        .flatMap((event) => (event.data.watcher === user ? [[event.cause, event] as const] : [])),
    );
    return writes.flatMap(({ kind, version }, write) => {
      const copy = kinds.includes(kind) && sent.get(version.put.id);
      return copy ? [{ at: run.since(copy.at), write }] : [];
    });
  };
  const controller = (kind: string): StoryWatcher => {
    const { controller: name = '', makes = '' } = ownerKinds[kind] ?? {};
    const copies = copiesFor('system:kube-controller-manager', [kind, makes]);
    // The engine only starts a controller when its first object appears. That object arrives in an untraced
    // list instead of a watch event, so add it here.
    const write = writes.findIndex((each) => each.kind === kind);
    const listed = write >= 0 && !copies.some((copy) => copy.write === write) && writes[write];
    return {
      name,
      role: 'controller',
      copies: listed ? [{ at: listed.storedAt, write }, ...copies] : copies,
    };
  };
  return [
    { name: 'scheduler', role: 'scheduler', copies: copiesFor('system:kube-scheduler', ['Pod']) },
    ...(ownerKindNames.length > 0 ? ownerKindNames : ['Deployment', 'ReplicaSet']).map(controller),
    ...nodes.map(
      ({ name }): StoryWatcher => ({
        name: `kubelet/${name}`,
        role: 'kubelet',
        copies: copiesFor(`system:node:${name}`, ['Pod']),
      }),
    ),
  ];
}
