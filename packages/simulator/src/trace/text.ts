import type { TraceEvent } from './events.ts';

/**
 * Formats an event as one line, such as `@113.600ms #17 <16> 8 kube-apiserver object.defaulted {…}`. The line has the
 * time, the event's id, the id of its cause, the step, the component, the kind, and the data as JSON.
 */
export function formatEvent(event: TraceEvent): string {
  const cause = event.cause === undefined ? '' : ` <${event.cause}>`;
  return `@${formatAt(event.at)} #${event.id}${cause} ${event.step} ${event.actor} ${event.kind} ${JSON.stringify(event.data)}`;
}

/** Converts microseconds to text in milliseconds: 113600 becomes `113.600ms`. */
export function formatAt(at: number): string {
  const whole = Math.floor(at / 1_000);
  return `${whole}.${String(at - whole * 1_000).padStart(3, '0')}ms`;
}
