/** Bookmarks a position in a run's trace for a link, and finds it again even if the run has changed since. */
import type { TraceEvent } from '#engine';
import { version } from '../../../../package.json';
import type { TraceBookmark } from './link.ts';

export interface BookmarkMatch {
  /** How many events have happened. */
  readonly position: number;
  /**
   * `same`: the run is identical up to the event. `changed`: the event exists, but the run differs.
   * `nearest`: the event is gone, and this is the closest match.
   */
  readonly how: 'same' | 'changed' | 'nearest';
}

/** Bookmarks the moment after `position` events. Returns undefined if there's no such event. */
export function createBookmark(events: readonly TraceEvent[], position: number): TraceBookmark | undefined {
  const event = events[position - 1];
  if (!event) return undefined;
  const { step, kind } = event;
  const object = objectOf(event);
  const before = events.slice(0, position);
  const ordinal = before.filter((one) => isLike(one, { step, kind, object })).length;
  return { step, kind, object, ordinal, digest: digestOf(before), engine: version };
}

export function findBookmark(events: readonly TraceEvent[], place: TraceBookmark): BookmarkMatch {
  const alike = positions(events, (event) => isLike(event, place));
  const position = alike[place.ordinal - 1];
  if (position !== undefined) {
    const isSame = digestOf(events.slice(0, position)) === place.digest;
    return { position, how: isSame ? 'same' : 'changed' };
  }
  const ofKind = positions(events, ({ step, kind }) => step === place.step && kind === place.kind);
  const before = positions(events, ({ step }) => step <= place.step);
  return { position: alike.at(-1) ?? ofKind.at(-1) ?? before.at(-1) ?? events.length, how: 'nearest' };
}

function positions(events: readonly TraceEvent[], matches: (event: TraceEvent) => boolean): number[] {
  return events.flatMap((event, index) => (matches(event) ? [index + 1] : []));
}

const isLike = (
  event: TraceEvent,
  { step, kind, object }: Pick<TraceBookmark, 'step' | 'kind' | 'object'>,
): boolean => event.step === step && event.kind === kind && objectOf(event) === object;

/** What an event is about: an object's name, its key in etcd, or where a request went. */
function objectOf({ data }: TraceEvent): string {
  const { pod, key, name, path, container, object, value } = data as Readonly<Record<string, unknown>>;
  for (const text of [pod, key, path, name, container]) if (typeof text === 'string') return text;
  const { metadata } = (object ?? value ?? {}) as { metadata?: { namespace?: string; name?: string } };
  return metadata?.name === undefined ? '' : `${metadata.namespace ?? ''}/${metadata.name}`;
}

/**
 * Hashes events with FNV-1a. Metadata such as source locations is left out, so that moving engine code
 * doesn't change the hash.
 */
function digestOf(events: readonly TraceEvent[]): string {
  let hash = 0x811c9dc5;
  for (const { at, actor, kind, step, data } of events) {
    const text = JSON.stringify([at, actor, kind, step, data]);
    for (let index = 0; index < text.length; index++) {
      hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
    }
  }
  return (hash >>> 0).toString(16).padStart(8, '0');
}
