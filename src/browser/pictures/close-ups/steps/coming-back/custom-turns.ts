/**
 * Extracts the reconciles ("turns") of the reader's controllers from the trace. Each controller runs one at a
 * time, so their events don't interleave.
 */
import type { KubeObject, ReplicaSet, TraceEvent } from '#engine';
import type { Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';
import { keyOf, readReconcileReasons } from './reasons.ts';
import { countOf, labelOf } from './replica-set-pods.ts';
import { type Finding, type Turn, titleOf } from './turn.ts';

/**
 * Returns the turns that wrote, failed, or saw an object deleted or relabeled. If there are none, returns the
 * last turn.
 */
export function readCustomTurns(run: Run): Turn[] {
  const turns: Turn[] = [];
  const eventful = new Set<Turn>();
  const ends = new Map<Turn, TraceEvent>();
  const running = new Map<string, Turn>();
  const reasons = readReconcileReasons(run);
  for (const event of run.events) {
    const current = running.get(event.actor);
    if (event.kind === 'reconcile.started') {
      const { controller, kind, key } = event.data;
      const { changes, wasStopped = false, hasLoss } = reasons.get(event.id) ?? {};
      const turn: Turn = {
        controller,
        isOwn: true,
        title: titleOf(kind, key),
        wasStopped,
        start: event,
        writes: [],
        subject: () => objectsOf(run, kind, event.id).find((object) => keyOf(object) === key),
        finding() {
          const set = kind === 'ReplicaSet' ? (turn.subject() as ReplicaSet | undefined) : undefined;
          const [labelKey = '', label] = set ? labelOf(set) : [];
          return {
            changes: [...(changes?.values() ?? [])],
            ...outcomeOf(ends.get(turn)),
            ...(set && { count: countOf(run, set, event.id), label, labelKey }),
          };
        },
        next() {
          const finding = turns.find(({ start }) => start.id > event.id && isSame(start, event))?.finding();
          return finding?.changes.some(({ name }) => hasWritten(turn, name)) ? finding : undefined;
        },
      };
      turns.push(turn);
      running.set(event.actor, turn);
      if (hasLoss) eventful.add(turn);
    } else if (current && event.kind === 'request.sent' && event.data.method !== 'GET') {
      current.writes.push(event);
      eventful.add(current);
    } else if (current && (event.kind === 'reconcile.finished' || event.kind === 'reconcile.failed')) {
      ends.set(current, event);
      if (event.kind === 'reconcile.failed') eventful.add(current);
    }
  }
  return eventful.size > 0 ? [...eventful] : turns.slice(-1);
}

const hasWritten = ({ writes }: Turn, name: string): boolean =>
  writes.some(({ data: { path, body } }) => {
    const { name: bodyName, generateName } = (body as KubeObject | undefined)?.metadata ?? {};
    return path.includes(`/${name}`) || name === bodyName || (generateName && name.startsWith(generateName));
  });

const isSame = (a: TraceEvent, b: TraceEvent<'reconcile.started'>): boolean =>
  a.kind === b.kind && a.actor === b.actor && a.data.key === b.data.key;

function outcomeOf(end: TraceEvent | undefined): Omit<Finding, 'changes'> {
  if (end?.kind === 'reconcile.finished') return { call: end.id, reads: end.data.reads };
  if (end?.kind !== 'reconcile.failed') return {};
  const { error, retryAfter } = end.data;
  return { call: end.id, failure: { error, ...(retryAfter !== undefined && { retryAfter }) } };
}
