import type { Entry } from '../../raft/messages.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { STEP } from '../../sim/step.ts';
import type { Micros } from '../../sim/time.ts';
import type { EventData } from '../../trace/events.ts';
import type { EmitOptions, Trace } from '../../trace/trace.ts';
import type { Request } from '../requests.ts';
import type { TracedEntry } from '../trace-events.ts';
import type { Clock } from './clock.ts';
import type { Member } from './etcd-cluster.ts';
import type { PeerMessage, RaftNode } from './raft-node.ts';
import type { Command } from './state-machine.ts';
import { statusOf } from './status.ts';

const TAIL_ENTRIES = 5;

type MemberState = EventData['raft.state'];

/**
 * Emits the Raft trace events of etcd's members. It's also their clock, so that the events in a timer's
 * callback have the same cause as the code that set the timer.
 */
export class Tracer implements Clock {
  /** Each member's last `raft.state`. */
  readonly states: Map<string, MemberState> = new Map();
  readonly #sim: Simulation;
  readonly #trace: Trace;
  #cause: number | undefined;

  constructor(sim: Simulation, trace: Trace) {
    this.#sim = sim;
    this.#trace = trace;
  }

  get now(): Micros {
    return this.#sim.now;
  }

  /** The options for a trace event that's caused by the running timer or process. */
  get emitOptions(): EmitOptions {
    const cause = this.#cause ?? this.#sim.cause;
    return { cause: cause !== undefined && cause > 0 ? cause : undefined, aside: true };
  }

  after(span: Micros, fire: () => void): () => void {
    const { cause } = this.emitOptions;
    return this.#sim.after(span, () => {
      this.#cause = cause;
      fire();
      this.#cause = undefined;
    });
  }

  traceState({ name, server, removed }: Member): void {
    const before = this.states.get(name);
    if (server && before && isCurrent(before, server.node)) return;
    const state = server
      ? stateOf(server.node)
      : before && stoppedState(before, removed ? 'removed' : 'stopped');
    if (!state) return;
    this.states.set(name, state);
    const emit = this.#trace.emitter(name);
    emit('raft.state', STEP.etcd, state, this.emitOptions);
  }

  traceMessage(message: PeerMessage, span: Micros | undefined): void {
    const { from, to, type, term } = message;
    if (type === 'MsgHeartbeat' || type === 'MsgHeartbeatResp') return;
    const emit = this.#trace.emitter(from);
    const data = {
      to,
      type,
      term,
      ...(type === 'MsgApp' && { entries: message.entries.length }),
      ...(('rejectHint' in message || ('reject' in message && message.reject)) && { reject: true }),
      ...(span !== undefined && { arrivesAt: this.now + span }),
    };
    emit('raft.sent', STEP.etcd, data, this.emitOptions);
  }
}

/** Returns a request's first key as the `path` field of a trace event, or `{}` if it has no key. */
export function pathOf(request: Request): { readonly path?: string } {
  if (request.type === 'range') return { path: request.range.key };
  const [first] = request.type === 'txn' ? request.transaction.success : [];
  return first ? { path: first.key } : {};
}

const tracedFields = ['role', 'term', 'leader', 'lastIndex', 'synced', 'committed', 'applied'] as const;

function isCurrent(traced: MemberState, node: RaftNode): boolean {
  const status = statusOf(node);
  return tracedFields.every((field) => traced[field] === status[field]);
}

function stateOf(node: RaftNode): MemberState {
  const { log } = node.raft;
  return {
    ...statusOf(node),
    conf: log.conf,
    tail: log.slice(log.lastIndex + 1 - TAIL_ENTRIES).map(toTracedEntry),
  };
}

/** The state of a member that has stopped. Undefined if the trace already has that state. */
function stoppedState(
  { leader: _, ...state }: MemberState,
  role: 'stopped' | 'removed',
): MemberState | undefined {
  if (state.role === role) return undefined;
  const { synced, committed, tail } = state;
  return {
    ...state,
    role,
    lastIndex: synced,
    committed: Math.min(committed, synced),
    tail: tail.filter(({ index }) => index <= synced),
  };
}

const toTracedEntry = ({ index, term, data, conf }: Entry<Command>): TracedEntry => ({
  index,
  term,
  type: data?.write.type ?? (conf ? 'memberChanged' : 'empty'),
  ...(data && { call: data.id, ...pathOf(data.write) }),
});
