/** The turns of a reader's controllers. Each one runs a reconcile at a time, so its events are in order. */
import type { KubeObject, TraceEvent } from '#engine';
import { nameOf, type Run } from '../../../../../programs/questions/run.ts';
import { objectsOf } from '../../../../../programs/questions/versions.ts';
import type { Change, Finding, Turn } from './turn.ts';

const words = { ADDED: 'new', MODIFIED: 'changed', DELETED: 'gone' } as const;

const keyOf = ({ metadata: { namespace, name } }: KubeObject) => (namespace ? `${namespace}/${name}` : name);

/** The turns that wrote or failed. If there are none, the last one. */
export function ownTurns(run: Run): Turn[] {
  const turns: Turn[] = [];
  const ends = new Map<Turn, TraceEvent>();
  const running = new Map<string, Turn>();
  const queued = new Map<string, Map<string, Change>>();
  for (const event of run.events) {
    const current = running.get(event.actor);
    if (event.kind === 'reconcile.queued') {
      const { key, change } = event.data;
      const [kind, name] = [change.kind, nameOf(change.key)];
      const changes = queued.get(event.actor + key) ?? new Map<string, Change>();
      queued.set(event.actor + key, changes.set(`${kind} ${name}`, { kind, name, what: words[change.type] }));
    } else if (event.kind === 'reconcile.started') {
      const { controller, kind, key } = event.data;
      const changes = [...(queued.get(event.actor + key)?.values() ?? [])];
      queued.delete(event.actor + key);
      const turn: Turn = {
        controller,
        isOwn: true,
        start: event,
        writes: [],
        subject: () => objectsOf(run, kind, event.id).find((object) => keyOf(object) === key),
        finding: () => ({ changes, ...outcomeOf(ends.get(turn)) }),
        next() {
          const next = turns.find(({ start }) => start.id > event.id && isSame(start, event));
          const finding = next?.finding();
          const isWritten = ({ name }: Change): boolean =>
            turn.writes.some(
              ({ data }) =>
                data.path.includes(`/${name}`) ||
                name === (data.body as KubeObject | undefined)?.metadata?.name,
            );
          return finding?.changes.some(isWritten) ? finding : undefined;
        },
      };
      turns.push(turn);
      running.set(event.actor, turn);
    } else if (current && event.kind === 'request.sent' && event.data.method !== 'GET')
      current.writes.push(event);
    else if (current && (event.kind === 'reconcile.finished' || event.kind === 'reconcile.failed'))
      ends.set(current, event);
  }
  const eventful = turns.filter((turn) => turn.writes[0] || ends.get(turn)?.kind === 'reconcile.failed');
  return eventful.length > 0 ? eventful : turns.slice(-1);
}

const isSame = (a: TraceEvent, b: TraceEvent<'reconcile.started'>): boolean =>
  a.kind === b.kind && a.actor === b.actor && a.data.key === b.data.key;

function outcomeOf(end: TraceEvent | undefined): Omit<Finding, 'changes'> {
  if (end?.kind === 'reconcile.finished') return { reads: end.data.reads };
  if (end?.kind !== 'reconcile.failed') return {};
  const { error, retryAfter } = end.data;
  return { failure: { error, ...(retryAfter !== undefined && { retryAfter }) } };
}
