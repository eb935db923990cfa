/** The ways in which a Pod can end up differently after an edit, ranked by how much they matter. */
import type { Sandbox } from '../../../compact/chapters/chapter-log.ts';
import { diffFields, type FieldChange } from '../../../compact/chapters/field-changes.ts';
import type { EventOf } from '../cluster-at.ts';
import { type FalseStatus, findFalseStatus, statusOf } from '../pod-facts.ts';
import { findCounterpart, type Histories, type History, type HistoryEntry, isRefusal } from './history.ts';

/** An outcome leaves out the Pod's name, so that several Pods can share it. */
export type Outcome =
  | { readonly type: 'existence'; readonly existence: Existence }
  | { readonly type: 'renamed' }
  | {
      readonly type: 'node';
      readonly node: string | undefined;
      readonly isKnown: boolean;
      readonly isScored: boolean;
    }
  | { readonly type: 'hosts'; readonly hosts: readonly string[]; readonly isStored: boolean }
  | { readonly type: 'removed'; readonly node: string; readonly isStored: boolean }
  | { readonly type: 'no-host' }
  | {
      readonly type: 'container';
      readonly state: Sandbox['container'];
      readonly restarts: number;
      /** The Pod's address, if its first sandbox has been replaced. */
      readonly newAddress: string | undefined;
    }
  | { readonly type: 'answer'; readonly result: EventOf<'curl'>['result'] }
  | { readonly type: 'false-status'; readonly status: FalseStatus }
  | {
      readonly type: 'refusal';
      /** The `kind` of the refused entry. */
      readonly kind: string;
      /** When the same call succeeded, if it did. */
      readonly worked: 'earlier' | 'later' | 'on a second copy' | undefined;
    }
  | { readonly type: 'fields'; readonly changes: readonly FieldChange[] }
  /** The Pod's events differ, but it ends up as in the book's run. */
  | { readonly type: 'detour'; readonly standing: Standing; readonly hasSecondCopy: boolean };

type Existence = 'stored' | 'deleted' | 'never stored';

/** How far a Pod has come at the end of a run. */
export interface Standing {
  readonly existence: Existence;
  readonly status: string | undefined;
  readonly node: string | undefined;
  readonly container: Sandbox['container'];
}

export interface Rank {
  /** Returns undefined if both runs agree on what this rank is about. */
  compare(pod: Histories): Outcome | undefined;
  /** Finds the event that settles the matter in one run. The picture rests there. */
  settle(own: History, other: History): HistoryEntry | undefined;
}

/** The most important difference comes first. A detour ranks below all of these. */
export const RANKS: readonly Rank[] = [
  { compare: compareExistence, settle: settleExistence },
  { compare: compareNodes, settle: ({ entries }) => entries.find(hasNode) },
  { compare: compareHosts, settle: ({ entries }) => entries.findLast(isDoneByRuntime) },
  { compare: compareContainers, settle: ({ entries }) => entries.findLast(isDoneByRuntime) },
  { compare: compareStatuses, settle: ({ entries }) => entries.findLast(isOfType('stored')) },
  { compare: compareAnswers, settle: ({ entries }) => entries.findLast(isOfType('curl')) },
  { compare: compareRefusals, settle: findNewRefusal },
  { compare: compareFields, settle: settleFields },
];

/** Whether an outcome keeps a Pod from running, so that nothing else about that Pod matters much. */
export function stopsPod(outcome: Outcome): boolean {
  if (outcome.type === 'existence') return outcome.existence !== 'stored';
  if (outcome.type === 'container') return outcome.state !== 'running';
  return outcome.type === 'node' ? !outcome.isKnown : outcome.type === 'no-host';
}

/** Whether a kubelet has removed a Pod that should have stayed, even if it has prepared the Pod again. */
export const isDamage = (outcome: Outcome): boolean =>
  outcome.type === 'removed' ? outcome.isStored : outcome.type === 'container' && !!outcome.newAddress;

function isOfType(...types: HistoryEntry['event']['type'][]): (entry: HistoryEntry) => boolean {
  return ({ event }) => types.includes(event.type);
}

function hasNode({ event }: HistoryEntry): boolean {
  return event.type === 'stored' && !!event.object.spec?.nodeName;
}

function isDoneByRuntime({ event }: HistoryEntry): boolean {
  return event.type === 'runtime' && !event.refusal;
}

const isSecondCopy = ({ event }: HistoryEntry): boolean =>
  event.type === 'watched' && event.isRepeat === true;

function readExistence({ facts, entries }: History): Existence {
  if (facts.stored) return 'stored';
  return entries.some(isOfType('deleted')) ? 'deleted' : 'never stored';
}

export function readStanding(history: History): Standing {
  const { stored, node, sandbox } = history.facts;
  return {
    existence: readExistence(history),
    status: stored && statusOf(stored),
    node,
    container: sandbox?.container,
  };
}

export const readDetour = ({ now }: Histories): Outcome => ({
  type: 'detour',
  standing: readStanding(now),
  hasSecondCopy: now.entries.some(isSecondCopy),
});

function compareExistence({ now, book }: Histories): Outcome | undefined {
  if (now.name !== book.name && now.facts.stored) return { type: 'renamed' };
  const existence = readExistence(now);
  return existence === readExistence(book) ? undefined : { type: 'existence', existence };
}

function settleExistence({ facts, entries }: History): HistoryEntry | undefined {
  if (facts.stored) return entries.find(isOfType('stored'));
  return entries.findLast(isOfType('deleted')) ?? entries.find(isOfType('rejected'));
}

function compareNodes({ now, book }: Histories): Outcome | undefined {
  const { stored, node } = now.facts;
  if (!stored || node === book.facts.node) return undefined;
  const isKnown = now.log.initialNodes.some(({ metadata }) => metadata.name === node);
  return { type: 'node', node, isKnown, isScored: now.entries.some(isOfType('scored')) };
}

function compareHosts({ now, book }: Histories): Outcome | undefined {
  const { hosts, stored } = now.facts;
  if (hosts.join() === book.facts.hosts.join()) return undefined;
  if (hosts.length > 0) return { type: 'hosts', hosts, isStored: !!stored };
  const { event } = now.entries.findLast(isDoneByRuntime) ?? {};
  if (event?.type !== 'runtime' || event.action !== 'remove') return { type: 'no-host' };
  return { type: 'removed', node: event.node, isStored: !!stored };
}

function compareContainers({ now, book }: Histories): Outcome | undefined {
  const [outcome, was] = [now, book].map(readContainer);
  return JSON.stringify(outcome) === JSON.stringify(was) ? undefined : outcome;
}

function readContainer({ facts: { sandbox }, entries }: History): Outcome | undefined {
  if (!sandbox) return undefined;
  const isRebuilt = entries.some(({ event }) => event.type === 'runtime' && event.action === 'remove');
  const newAddress = isRebuilt ? sandbox.address : undefined;
  return { type: 'container', state: sandbox.container, restarts: sandbox.restarts, newAddress };
}

function compareStatuses({ now, book }: Histories): Outcome | undefined {
  const status = findFalseStatus(now.facts);
  if (!status || JSON.stringify(status) === JSON.stringify(findFalseStatus(book.facts))) return undefined;
  return { type: 'false-status', status };
}

function compareAnswers({ now, book }: Histories): Outcome | undefined {
  const [result, was] = [now.facts.answer?.result, book.entries.findLast(isOfType('curl'))?.event];
  return result && !(was?.type === 'curl' && was.result === result) ? { type: 'answer', result } : undefined;
}

function findNewRefusal(own: History, other: History): HistoryEntry | undefined {
  return own.entries.find((entry) => isRefusal(entry) && !findCounterpart(entry, own, other));
}

function compareRefusals({ now, book }: Histories): Outcome | undefined {
  const refusal = findNewRefusal(now, book);
  if (!refusal) return undefined;
  const successes = now.entries.filter((entry) => isSuccessOf(refusal, entry));
  const later = successes.find(({ moment }) => moment > refusal.moment);
  const retry = now.entries.find((entry) => isSecondCopy(entry) && entry.moment > refusal.moment);
  let worked: (Outcome & { type: 'refusal' })['worked'];
  if (successes.some(({ moment }) => moment < refusal.moment)) worked = 'earlier';
  else if (later) worked = retry && retry.moment < later.moment ? 'on a second copy' : 'later';
  return { type: 'refusal', kind: refusal.kind, worked };
}

/** Whether an entry achieves what the refused one tried, for the same command. */
function isSuccessOf({ event: refused, command }: HistoryEntry, entry: HistoryEntry): boolean {
  const { event } = entry;
  if (entry.command !== command) return false;
  if (refused.type === 'runtime')
    return event.type === 'runtime' && event.action === refused.action && !event.refusal;
  return refused.type === 'rejected' && event.type === 'stored' && event.by.part === refused.by.part;
}

function compareFields({ now, book }: Histories): Outcome | undefined {
  if (!now.facts.stored || !book.facts.stored) return undefined;
  const changes = diffFields(book.facts.stored, now.facts.stored);
  return changes.length > 0 ? { type: 'fields', changes } : undefined;
}

/** Finds the first write after which the Pod has the fields that differ in the end. */
function settleFields({ entries, facts }: History, other: History): HistoryEntry | undefined {
  const paths = diffFields(other.facts.stored, facts.stored).map(({ path }) => path);
  return entries.find(
    ({ event }) =>
      event.type === 'stored' &&
      !diffFields(event.object, facts.stored).some(({ path }) => paths.includes(path)),
  );
}
