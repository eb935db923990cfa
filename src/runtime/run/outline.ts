/**
 * An outline is a trace without the details that a step's picture doesn't read. Every event is there, so ids are still
 * positions and causes still connect. But only some kinds of events keep their `data`, and none keeps its source.
 */
import type { KubeObject, TraceEvent, UntracedWrite } from '#engine';
import type { Run } from '../../engine/history/history.ts';

export type EventRow = [at: number, actor: string, kind: string, step: number, cause: number, data: object];

/** The fields that an event's data keeps in any case, because pictures search many events for them. */
export const EVENT_FIELDS: readonly string[] = ['pod', 'request', 'method', 'path', 'hook'];
/** The same for the objects that the cluster started with. */
export const OBJECT_FIELDS: readonly string[] = ['kind'];

export const objectKindOf = ({ kv }: UntracedWrite): string => String((kv.value as KubeObject).kind);

/** @param kinds the events and objects that stay whole, such as `nodes.scored` and `Node` */
export function outlineOf(
  { events, untraced }: Run,
  kinds: readonly string[],
): { rows: EventRow[]; untraced: UntracedWrite[] } {
  const whole = new Set(kinds);
  return {
    rows: events.map(({ at, actor, kind, step, cause = 0, data }) => [
      at,
      actor,
      kind,
      step,
      cause,
      whole.has(kind) ? data : pick(data, EVENT_FIELDS),
    ]),
    untraced: untraced.map((write) =>
      whole.has(objectKindOf(write))
        ? write
        : { ...write, kv: { ...write.kv, value: pick(write.kv.value as object, OBJECT_FIELDS) } },
    ),
  };
}

export const eventsOf = (rows: readonly EventRow[]): TraceEvent[] =>
  rows.map(
    ([at, actor, kind, step, cause, data], index) =>
      ({
        id: index + 1,
        at,
        actor,
        kind,
        step,
        cause: cause || undefined,
        data,
        basis: 'modelled',
        source: '',
      }) as TraceEvent,
  );

function pick(object: object, fields: readonly string[]): Record<string, unknown> {
  const picked: Record<string, unknown> = {};
  for (const field of fields) if (field in object) picked[field] = Reflect.get(object, field);
  return picked;
}
