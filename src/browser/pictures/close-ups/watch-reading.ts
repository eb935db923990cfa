/**
 * Finds the kinds of events whose details a picture reads, by watching it read a run. So a close-up has no list to keep up to
 * date, and a reader's program that takes it down a rare path still gets the right picture.
 */
import type { TraceEvent } from '#engine';
import type { Run } from '../../../explain/questions/run.ts';
import { EVENT_FIELDS, OBJECT_FIELDS, objectKindOf } from '../../../runtime/run/outline.ts';

/**
 * Returns the kinds that `read` needs besides the `known` ones, such as `cycle.failed`. If there are none, an outline with the known
 * kinds gives the same result as the whole trace.
 */
export function watchReading<Result>(
  run: Run,
  read: (run: Run) => Result,
  known: readonly string[] = [],
): { kinds: string[]; result?: Result } {
  const [whole, found] = [new Set(known), new Set<string>()];
  const watch = (details: object, kind: string, keptFields: readonly PropertyKey[]): object => {
    const use = (field: PropertyKey): object => {
      if (!keptFields.includes(field)) found.add(kind);
      return details;
    };
    return new Proxy(details, {
      get: (_, field) => Reflect.get(use(field), field),
      has: (_, field) => Reflect.has(use(field), field),
      getOwnPropertyDescriptor: (_, field) => Reflect.getOwnPropertyDescriptor(use(field), field),
      ownKeys: () => Reflect.ownKeys(use('*')),
    });
  };
  const events = run.events.map((event) =>
    whole.has(event.kind)
      ? event
      : ({ ...event, data: watch(event.data, event.kind, EVENT_FIELDS) } as TraceEvent),
  );
  const untraced = run.untraced.map((write) => {
    const [{ kv }, kind] = [write, objectKindOf(write)];
    return whole.has(kind)
      ? write
      : { ...write, kv: { ...kv, value: watch(kv.value as object, kind, OBJECT_FIELDS) } };
  });
  try {
    const result = read({ events, untraced });
    // The result may hold an event's data, which the drawing reads later.
    JSON.stringify(result);
    return { kinds: [...found], result };
  } catch {
    // Either a detail was missing, and its kind is noted, or the whole trace fails in the same way.
    return { kinds: [...found] };
  }
}
