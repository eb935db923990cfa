/** Groups a run's plugin and hook calls for the call panel, and finds the matching call in a new run. */
import type { ReaderCall } from '../../../../explain/questions/calls.ts';
import type { LoggingCall, RecordedCall } from '../../../../runtime/protocol.ts';

export interface NumberedCall extends RecordedCall {
  /** The call's index in the run's list of recorded calls. */
  readonly index: number;
  /** Counts the calls of the same function with the same object and node, from 1. */
  readonly turn: number;
}

/**
 * A group of calls that the panel shows as tabs. For `filter` and `score`, it's one Pod's calls, one per
 * node. For other functions, it's all calls to that function.
 */
export interface CallRound {
  readonly name: string;
  readonly calls: readonly NumberedCall[];
}

export const isPerNode = ({ method }: RecordedCall): boolean => method === 'filter' || method === 'score';

export const hasFailed = ({ result }: RecordedCall): boolean => result === 'failed';

export const hasLogs = (call: RecordedCall): boolean => call.hasLogs === true;

export function groupIntoRounds(calls: readonly RecordedCall[]): CallRound[] {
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
  return [...rounds].map(([name, roundCalls]) => ({
    name,
    calls: roundCalls.sort((a, b) => (isPerNode(a) ? compare(a.input, b.input) : 0)),
  }));
}

/**
 * Identifies the call to open: an entry in the card's "Calls" row, a line in "All logs", or a call that was
 * open before.
 */
export type RequestedCall = ReaderCall | LoggingCall | NumberedCall;

/**
 * Finds the recorded call that matches `wanted`. By default, returns the first call that failed, or else
 * prefers calls that logged something, and among those, calls about `object`.
 */
export function findCall(
  rounds: readonly CallRound[],
  wanted?: RequestedCall,
  object?: string,
): NumberedCall | undefined {
  const calls = rounds.flatMap((round) => round.calls);
  if (!wanted) {
    const candidates = calls.some(hasLogs) ? calls.filter(hasLogs) : calls;
    return calls.find(hasFailed) ?? candidates.find((call) => call.object === object) ?? candidates[0];
  }
  const method = 'method' in wanted ? wanted.method : wanted.kind.replace('webhook', 'review');
  const functionCalls = calls.filter((call) => call.callee === wanted.callee && call.method === method);
  const same = functionCalls.filter((call) => call.object === wanted.object && call.input === wanted.input);
  if ('turn' in wanted) return same.find(({ turn }) => turn === wanted.turn) ?? same[0];
  if ('day' in wanted) return same.find(({ index }) => index === wanted.index);
  // Match by position in the trace. A plugin's event is recorded after its calls, and a hook's before its
  // call.
  if (method !== 'review') return same.findLast(({ position }) => position < wanted.event) ?? same[0];
  // The names may not match, because a validating hook sees a generated name that the "Calls" row doesn't
  // have.
  return (same.length > 0 ? same : functionCalls).find(({ position }) => position >= wanted.event);
}
