/**
 * Limits the number of Events about an object. A duplicate adds 1 to the first Event's `count`.
 * Similar Events are combined, and Events over the rate limit are dropped.
 * Source: client-go tools/record, `EventCorrelator`.
 */
import { isNotFound } from '../../api/status.ts';
import { parseRfc3339, seconds } from '../../sim/time.ts';
import type { KubeletCore } from '../kubelet-core.ts';

/** The fields of an Event that are needed to recognize a duplicate. */
export interface RecordedEvent {
  readonly metadata: { readonly name: string };
  readonly involvedObject: { readonly uid?: string | undefined; readonly fieldPath?: string };
  readonly type: string;
  readonly reason: string;
  readonly message: string;
  readonly lastTimestamp: string;
  readonly count: number;
}

/** One object's past Events and rate limits. */
export interface EventHistory {
  readonly events: RecordedEvent[];
  /** For each Event type (Normal or Warning), how many more Events are allowed (`left`) as of time `at`. */
  readonly budgets: Map<string, { readonly left: number; readonly at: number }>;
}

/** An object can get 25 Events at once, then one every five minutes. Normal and Warning count separately. */
const BURST = 25;
const REFILL_MICROS = seconds(300);
/** After this many Events with the same reason in ten minutes, further ones are combined. */
const SIMILAR_MAX = 9;
const SIMILAR_SECONDS = 600;
const COMBINED = '(combined from similar events): ';

export async function correlate(
  { sim, client }: KubeletCore,
  path: string,
  event: RecordedEvent,
  history: EventHistory,
): Promise<void> {
  const isAllowed = takeToken(history, event.type, sim.now);
  const { events } = history;
  const similar = events.filter(({ type, reason }) => type === event.type && reason === event.reason);
  const isCombined = shouldCombine(similar, event);
  const earlier = similar.find(({ message, involvedObject }) =>
    isCombined
      ? message.startsWith(COMBINED)
      : message === event.message && involvedObject.fieldPath === event.involvedObject.fieldPath,
  );
  const changes = {
    count: (earlier?.count ?? 0) + 1,
    lastTimestamp: event.lastTimestamp,
    message: (isCombined ? COMBINED : '') + event.message,
  };
  const updated = { ...(earlier ?? event), ...changes };
  events[earlier ? events.indexOf(earlier) : events.length] = updated;
  if (!isAllowed) return;
  try {
    if (earlier)
      await client.patch(
        `${path}/${updated.metadata.name}`,
        'application/strategic-merge-patch+json',
        changes,
      );
    else await client.create(path, updated);
  } catch (error) {
    if (!(earlier && isNotFound(error))) throw error;
    // The earlier Event has expired or never reached the API server, so create it now.
    await client.create(path, updated);
  }
}

function shouldCombine(similar: readonly RecordedEvent[], event: RecordedEvent): boolean {
  const time = ({ lastTimestamp }: RecordedEvent): number => parseRfc3339(lastTimestamp) ?? 0;
  const messages = new Set(similar.map(({ message }) => message));
  return (
    messages.size >= SIMILAR_MAX &&
    !messages.has(event.message) &&
    similar.some((other) => time(event) - time(other) <= SIMILAR_SECONDS)
  );
}

/** Counts one Event against the rate limit. Returns false if that Event is over the limit. */
function takeToken(history: EventHistory, type: string, now: number): boolean {
  const before = history.budgets.get(type);
  const left = before ? Math.min(BURST, before.left + (now - before.at) / REFILL_MICROS) : BURST;
  history.budgets.set(type, { left: left < 1 ? left : left - 1, at: now });
  return left >= 1;
}
