/** Sorts a run's calls into rounds, and finds a call again after an edit. */
import type { Call } from '../../../../explain/questions/calls.ts';
import type { KeptCall, LoggingCall } from '../../../../runtime/protocol.ts';

export interface NumberedCall extends KeptCall {
  /** Its place in the realm's list. */
  readonly index: number;
  /** Counts the calls of the same function with the same object and node, from 1. */
  readonly turn: number;
}

/** The calls that the panel shows side by side: one Pod's nodes, or the objects of a function that gets no node. */
export interface Round {
  readonly name: string;
  readonly calls: readonly NumberedCall[];
}

export const isPerNode = ({ method }: KeptCall): boolean => method === 'filter' || method === 'score';

export const hasFailed = ({ result }: KeptCall): boolean => result === 'failed';

export const hasLogs = (call: KeptCall): boolean => call.hasLogs === true;

export function roundsOf(calls: readonly KeptCall[]): Round[] {
  const differ = (field: 'callee' | 'method'): boolean =>
    calls.some((call) => call[field] !== calls[0]?.[field]);
  const namesCallee = differ('callee');
  const namesMethod = differ('method');
  const turns = new Map<string, number>();
  const rounds = new Map<string, NumberedCall[]>();
  for (const [index, call] of calls.entries()) {
    const { callee, method, object, input } = call;
    const key = JSON.stringify([callee, method, object, input]);
    const turn = (turns.get(key) ?? 0) + 1;
    turns.set(key, turn);
    const pod = isPerNode(call) && `${object}${turn > 1 ? ` (try ${turn})` : ''}`;
    const name = [pod, namesCallee && callee, namesMethod && method].filter(Boolean).join(', ');
    if (!rounds.has(name)) rounds.set(name, []);
    rounds.get(name)?.push({ ...call, index, turn });
  }
  const { compare } = new Intl.Collator('en', { numeric: true });
  return [...rounds].map(([name, own]) => ({
    name,
    calls: own.sort((a, b) => (isPerNode(a) ? compare(a.input, b.input) : 0)),
  }));
}

/** A call from the card's row, which the trace lists, from a line in “All logs”, or one that was open before. */
export type Wanted = Call | LoggingCall | NumberedCall;

/** Without a wish, it's the first call that failed, or else one that logged something. Calls about `object` come first. */
export function findCall(
  rounds: readonly Round[],
  wanted?: Wanted,
  object?: string,
): NumberedCall | undefined {
  const calls = rounds.flatMap((round) => round.calls);
  if (!wanted) {
    const candidates = calls.some(hasLogs) ? calls.filter(hasLogs) : calls;
    return calls.find(hasFailed) ?? candidates.find((call) => call.object === object) ?? candidates[0];
  }
  const method = 'method' in wanted ? wanted.method : wanted.kind.replace('webhook', 'review');
  const own = calls.filter((call) => call.callee === wanted.callee && call.method === method);
  const same = own.filter((call) => call.object === wanted.object && call.input === wanted.input);
  if ('turn' in wanted) return same.find(({ turn }) => turn === wanted.turn) ?? same[0];
  if ('day' in wanted) return same.find(({ index }) => index === wanted.index);
  // A hook's event comes before its call, and a plugin's comes after its calls.
  if (method !== 'review') return same.findLast(({ position }) => position < wanted.event) ?? same[0];
  // A validating hook sees a generated name, which the row doesn't have.
  return (same.length > 0 ? same : own).find(({ position }) => position >= wanted.event);
}
