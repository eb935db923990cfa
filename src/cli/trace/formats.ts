/**
 * The output formats of `one-pod trace`. Each yields chunks, because a long trace doesn't fit into one
 * string.
 */
import { formatEvent, steps, type TraceEvent } from '#engine';

type Format = (events: readonly TraceEvent[]) => Iterable<string>;

export const formats: ReadonlyMap<string, Format> = new Map<string, Format>([
  ['text', (events) => events.map((event) => `${formatEvent(event)}\n`)],
  ['json', jsonList],
  // Times are in microseconds. With a displayTimeUnit, older versions of Perfetto would read them in that unit.
  ['perfetto', (events) => ['{"traceEvents":', ...jsonList(perfettoEvents(events)), '}\n']],
]);

function* jsonList(items: Iterable<unknown>): Iterable<string> {
  let separator = '\n';
  yield '[';
  for (const item of items) {
    yield separator + JSON.stringify(item);
    separator = ',\n';
  }
  yield '\n]\n';
}

/**
 * Chrome's Trace Event Format, which Perfetto opens. Each component has a track. An event is a slice that lasts until
 * the component's next event, if it caused that one. Arrows lead from one component's event to its effect in another.
 */
function* perfettoEvents(events: readonly TraceEvent[]): Iterable<object> {
  const tracks = new Map<string, number>();
  const latest = new Map<string, TraceEvent>();
  const durations = new Map<number, number>();
  const pid = 1;
  yield { ph: 'M', name: 'process_name', pid, args: { name: 'cluster' } };
  for (const event of events) {
    const previous = latest.get(event.actor);
    latest.set(event.actor, event);
    if (!previous) {
      tracks.set(event.actor, pid + latest.size);
      yield { ph: 'M', name: 'thread_name', pid, tid: tracks.get(event.actor), args: { name: event.actor } };
    } else if (previous.id === event.cause) durations.set(previous.id, event.at - previous.at);
  }
  const effects = new Map<number, number[]>();
  const isArrowEnd = ({ cause, actor }: TraceEvent): boolean => !!cause && events[cause - 1]?.actor !== actor;
  for (const { id, cause = 0 } of events.filter(isArrowEnd))
    effects.set(cause, [...(effects.get(cause) ?? []), id]);
  for (const event of events) {
    const { id, kind, step, cause, data } = event;
    const place = { pid, tid: tracks.get(event.actor), ts: event.at };
    const arrow = { ...place, name: 'cause', cat: 'cause' };
    const cat = steps[step - 1]?.id ?? 'other';
    yield {
      ph: 'X',
      name: kind,
      cat,
      ...place,
      dur: durations.get(id) ?? 0,
      args: { id, step, cause, data },
    };
    // Perfetto attaches an arrow's start (`s`) or finish (`f`) to the slice that comes right before it.
    if (isArrowEnd(event)) yield { ph: 'f', bp: 'e', id, ...arrow };
    for (const effect of effects.get(id) ?? []) yield { ph: 's', id: effect, ...arrow };
  }
}
