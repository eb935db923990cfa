/** What the trace says about one turn of a control loop: what woke the controller, what it read, and what it wrote. */
import type { KubeObject } from '#engine';
import { requestBehind } from '../../../../../programs/questions/requests.ts';
import { ofKind, type Run } from '../../../../../programs/questions/run.ts';
import { ownTurns } from './own-turns.ts';
import { pauseAround, replicaSetTurns } from './replica-set-turns.ts';
import { answerTo, type Change, type Finding, type Turn } from './turn.ts';

/** An object in the API server that has a part in the turn. */
export interface Item {
  readonly kind: string;
  readonly name: string;
  /** What happened to it that woke the controller. */
  readonly change?: Change['what'] | undefined;
  readonly label?: Change['label'];
  /** What the controller did to it. */
  readonly write?: 'created' | 'changed' | 'deleted' | undefined;
}

export interface Facts extends Omit<Finding, 'changes'> {
  readonly controller: string;
  readonly isOwn: boolean;
  /** The controller wasn't running during the changes. */
  readonly wasStopped: boolean;
  /** In the turn before this one, it made up for another Pod of the same ReplicaSet. */
  readonly hasReplaced: boolean;
  /** The object that's reconciled. */
  readonly subject: Item;
  readonly items: readonly Item[];
  /** How many of its writes the API server rejected. */
  readonly refused: number;
  readonly next?: Omit<Finding, 'changes'> | undefined;
}

const TURNS_MAX = 8;

/** A reader's own turns come last, so that one of them is shown first. */
function turnsOf(run: Run): Map<string, Turn> {
  const named = (turns: readonly Turn[]): [string, Turn][] =>
    turns
      .map((turn, index): [string, Turn] => [`${turn.isOwn ? turn.controller : 'Loop'} #${index + 1}`, turn])
      .slice(-TURNS_MAX);
  return new Map([...named(replicaSetTurns(run)), ...named(ownTurns(run))]);
}

export const subjects = (run: Run): string[] => [...turnsOf(run).keys()];

export function read(run: Run, name: string): Facts | undefined {
  const turns = turnsOf(run);
  const turn = turns.get(name);
  const object = turn?.subject();
  if (!turn || !object) return undefined;
  const { changes, ...finding } = turn.finding();
  const subject: Item = { kind: object.kind, name: object.metadata.name ?? '' };

  const items = new Map<string, Item>([[keyOf(subject), subject]]);
  const note = (item: Item, key = keyOf(item)): unknown => items.set(key, { ...items.get(key), ...item });
  const known: Item[] = [
    ...(finding.count?.found ?? []).map((pod) => ({ kind: 'Pod', name: pod })),
    ...changes.map(({ what, ...item }) => ({ ...item, change: what })),
  ];
  for (const item of known.toSorted((a, b) => a.name.localeCompare(b.name))) note(item);
  // A new object can take the name of one that's gone.
  for (const item of writtenIn(run, turn))
    note(item, item.write === 'created' ? `new ${keyOf(item)}` : undefined);

  const [first = subject, ...others] = items.values();
  return {
    ...finding,
    controller: turn.controller,
    isOwn: turn.isOwn,
    wasStopped: !turn.isOwn && pauseAround(run, turn.start) !== undefined,
    hasReplaced:
      !turn.isOwn && isReplacement([...turns.values()][[...turns.keys()].indexOf(name) - 1], object),
    subject: first,
    items: others,
    refused: turn.writes.filter((write) => (answerTo(run, write)?.data.status ?? 0) >= 400).length,
    next: turn.next(),
  };
}

const isReplacement = (turn: Turn | undefined, set: KubeObject): boolean =>
  turn !== undefined &&
  turn.subject()?.metadata.uid === set.metadata.uid &&
  turn.finding().changes.some(({ what }) => what === 'terminating' || what === 'relabeled');

const keyOf = ({ kind, name }: Item): string => `${kind} ${name}`;

/** The objects that the turn's requests changed in etcd. */
function writtenIn(run: Run, { start, writes }: Turn): Item[] {
  const requests = new Set(writes.map(({ data }) => data.request));
  const stored = new Map(run.untraced.map(({ kv }) => [kv.key, kv.value as KubeObject]));
  return ofKind(run.events, 'etcd.put', 'etcd.deleted').flatMap((event): Item | [] => {
    if (event.kind === 'etcd.put') stored.set(event.data.key, event.data.value as KubeObject);
    const object = stored.get(event.data.key);
    if (!object?.metadata || event.id < start.id || !requests.has(requestBehind(run, event) ?? 0)) return [];
    const isDeleted = event.kind === 'etcd.deleted' || object.metadata.deletionTimestamp !== undefined;
    const isNew = event.kind === 'etcd.put' && event.data.version === 1;
    return {
      kind: object.kind,
      name: object.metadata.name ?? '',
      write: isDeleted ? 'deleted' : isNew ? 'created' : 'changed',
    };
  });
}

export const withWrite = ({ subject, items }: Facts, write?: Item['write']): Item[] =>
  [subject, ...items].filter((item) => (write ? item.write === write : item.write));

export const changedIn = ({ subject, items }: Facts): Item[] =>
  [subject, ...items].filter(({ change }) => change);

/** `9bbr2` for a Pod called `web-7887448d46-9bbr2`. */
export const shortName = (name: string): string => /^.+-.+-(\w{5})$/.exec(name)?.[1] ?? name;
