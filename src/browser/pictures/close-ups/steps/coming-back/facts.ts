/**
 * Extracts step 26's data for one reconcile (a "turn" of the loop): what woke the controller, what it read,
 * and what it wrote.
 */
import type { KubeObject, Pod, ReplicaSet } from '#engine';
import { type FailedCommand, failedCommandsIn } from '../../../../../explain/change/failed-command.ts';
import { requestBehind } from '../../../../../explain/questions/requests.ts';
import { isCreation, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { readCustomTurns } from './custom-turns.ts';
import { readPodHistory } from './replica-set-pods.ts';
import { readReplicaSetTurns } from './replica-set-turns.ts';
import { type Change, type Finding, findResponse, isLoss, type Turn } from './turn.ts';

/** An API object that's involved in the turn. */
export interface TurnObject {
  readonly kind: string;
  readonly name: string;
  /** The change to this object that woke the controller. */
  readonly change?: Change['what'] | undefined;
  /** Set if the object was deleted or relabeled before this turn. */
  readonly earlier?: Change['what'] | undefined;
  /** Whether the controller created this Pod in an earlier turn, to replace a lost one. */
  readonly isReplacement?: boolean;
  readonly label?: Change['label'];
  /** What the controller did to this object. */
  readonly write?: 'created' | 'changed' | 'deleted' | undefined;
}

export interface Facts extends Omit<Finding, 'changes'> {
  readonly controller: string;
  readonly isOwn: boolean;
  /** Whether the controller was stopped while the changes happened. */
  readonly wasStopped: boolean;
  /** The object that's reconciled. */
  readonly subject: TurnObject;
  readonly items: readonly TurnObject[];
  /** How many of the controller's writes the API server rejected. */
  readonly refused: number;
  readonly next?: Omit<Finding, 'changes'> | undefined;
  /** The first of the program's commands that failed. */
  readonly failedCommand: FailedCommand | undefined;
  /** Whether the program has created a Pod by itself, as with `kubectl run`. */
  readonly hasManualPod: boolean;
  /** How many Pods are Running when the run ends. */
  readonly runningPods: number;
}

const SUBJECTS_MAX = 8;

export const turnsOf = (run: Run): Turn[] =>
  [...readReplicaSetTurns(run), ...readCustomTurns(run)].sort((a, b) => a.start.id - b.start.id);

export const subjects = (run: Run): string[] =>
  [...new Set(turnsOf(run).map(({ title }) => title))].slice(-SUBJECTS_MAX);

/** Reads the latest turn for an object. */
export function read(run: Run, title: string): Facts | undefined {
  const turns = turnsOf(run).filter((each) => each.title === title);
  const turn = turns.pop();
  const object = turn?.subject();
  if (!turn || !object) return undefined;
  const { changes, ...finding } = turn.finding();
  const subject: TurnObject = { kind: object.kind, name: object.metadata.name ?? '' };

  const items = new Map<string, TurnObject>([[keyOf(subject), subject]]);
  const mergeItem = (item: TurnObject, key = keyOf(item)): unknown =>
    items.set(key, { ...items.get(key), ...item });
  const known: TurnObject[] = [
    ...(finding.count?.found ?? []).map((pod) => ({ kind: 'Pod', name: pod })),
    ...changes.map(({ what, ...item }) => ({ ...item, change: what })),
  ];
  const pods = finding.count ? readPodHistory(run, object as ReplicaSet, turn.start.id) : [];
  for (const { what, ...pod } of pods) {
    const isKnown = known.some(({ name }) => name === pod.name);
    if (isKnown || isLoss(what)) mergeItem({ ...pod, earlier: isKnown ? undefined : what });
  }
  for (const item of known.toSorted((a, b) => a.name.localeCompare(b.name))) mergeItem(item);
  if (pods.some(({ what }) => isLoss(what))) {
    const earlierTurns = turns.filter(({ controller }) => controller === turn.controller);
    for (const { kind, name } of replacementsIn(run, object as ReplicaSet, earlierTurns))
      mergeItem({ kind, name, isReplacement: true });
  }
  // Give created objects a separate key, because they can reuse a deleted object's name.
  for (const item of writtenIn(run, turn))
    mergeItem(item, item.write === 'created' ? `new ${keyOf(item)}` : undefined);

  const [first = subject, ...others] = items.values();
  return {
    ...finding,
    controller: turn.controller,
    isOwn: turn.isOwn,
    wasStopped: turn.wasStopped,
    subject: first,
    items: others,
    refused: turn.writes.filter((write) => (findResponse(run, write)?.data.status ?? 0) >= 400).length,
    next: turn.next(),
    failedCommand: failedCommandsIn(run.events)[0],
    runningPods: objectsOf<Pod>(run, 'Pod').filter(({ status }) => status?.phase === 'Running').length,
    hasManualPod: ofKind(run.events, 'command.finished').some(({ data }) =>
      /^pod\/\S+ created/m.test(data.stdout),
    ),
  };
}

const keyOf = ({ kind, name }: TurnObject): string => `${kind} ${name}`;

/** Returns the Pods that `turns` created after the ReplicaSet first lost a Pod. */
function replacementsIn(run: Run, set: ReplicaSet, turns: readonly Turn[]): TurnObject[] {
  const first = turns.find(({ start }) =>
    readPodHistory(run, set, start.id).some(({ what }) => isLoss(what)),
  );
  if (!first) return [];
  const writes = turns.slice(turns.indexOf(first)).flatMap((turn) => turn.writes);
  return writtenIn(run, { ...first, writes }).filter(
    ({ kind, write }) => kind === 'Pod' && write === 'created',
  );
}

/** The objects that the turn's requests changed in etcd. */
function writtenIn(run: Run, { start, writes }: Turn): TurnObject[] {
  const requests = new Set(writes.map(({ data }) => data.request));
  const stored = new Map(run.untraced.map(({ kv }) => [kv.key, kv.value as KubeObject]));
  return ofKind(run.events, 'etcd.put', 'etcd.deleted').flatMap((event): TurnObject | [] => {
    if (event.kind === 'etcd.put') stored.set(event.data.key, event.data.value as KubeObject);
    const object = stored.get(event.data.key);
    if (!object?.metadata || event.id < start.id || !requests.has(requestBehind(run, event) ?? 0)) return [];
    const isDeleted = event.kind === 'etcd.deleted' || object.metadata.deletionTimestamp !== undefined;
    const isNew = event.kind === 'etcd.put' && isCreation(event);
    return {
      kind: object.kind,
      name: object.metadata.name ?? '',
      write: isDeleted ? 'deleted' : isNew ? 'created' : 'changed',
    };
  });
}

export const withWrite = ({ subject, items }: Facts, write?: TurnObject['write']): TurnObject[] =>
  [subject, ...items].filter((item) => (write ? item.write === write : item.write));

export const isDeleted = ({ change, earlier }: TurnObject): boolean =>
  ['gone', 'terminating'].includes(change ?? earlier ?? '');

export const changedIn = ({ subject, items }: Facts): TurnObject[] =>
  [subject, ...items].filter(({ change }) => change);

/** Shortens a generated Pod name to its suffix, such as `9bbr2` for `web-7887448d46-9bbr2`. */
export const shortName = (name: string): string => /^.+-.+-(\w{5})$/.exec(name)?.[1] ?? name;
