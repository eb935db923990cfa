/** Logs activity in kubectl's watch, exec, attach and port-forward sessions, for `cluster.wire()`. */
import type { Simulation } from '../../sim/simulation.ts';
import type { Micros } from '../../sim/time.ts';
import type { TextRequest, TextResponse } from './http-text.ts';

export type StreamEvent =
  | { readonly kind: 'stdin' | 'stdout' | 'stderr'; readonly text: string }
  /** The kind `interrupted` means that the user pressed Ctrl-C. */
  | { readonly kind: 'stdin-closed' | 'exited' | 'interrupted' }
  /** A port-forward opened a connection. Connections are numbered from 0. */
  | {
      readonly kind: 'connected';
      readonly connection: number;
      readonly port: number;
      readonly error?: string;
    }
  | { readonly kind: 'sent'; readonly connection: number; readonly message: string | TextRequest }
  | { readonly kind: 'received'; readonly connection: number; readonly message: string | TextResponse };

export type LoggedStreamEvent = StreamEvent & { readonly at: Micros };

/**
 * Whether a response's body is an exec, attach or port-forward stream. Callers need to check, because a proxy
 * may have answered with an ordinary body instead.
 */
export const isStream = (body: unknown): boolean =>
  ['write', 'connect'].some((method) => typeof Object(body)[method] === 'function');

const logs = new WeakMap<object, LoggedStreamEvent[]>();

/** Returns a stream's logged events. `stream` is a watch's request, or any other stream's response body. */
export const streamLog = (stream: unknown): readonly LoggedStreamEvent[] => logs.get(stream as object) ?? [];

export function logStreamEvent(stream: object, { now }: Simulation, event: StreamEvent): void {
  if (!logs.has(stream)) logs.set(stream, []);
  logs.get(stream)?.push({ ...event, at: now });
}
