/**
 * Detects why a command failed before it got a certificate. The trace has no connection for such a command,
 * so this matches kubectl's error message.
 */
import type { TraceEvent } from '#engine';
import { ofKind } from '../../../../../explain/questions/run.ts';

const errorPatterns = [
  ['plain HTTP', /server rejected our request|HTTP request to an HTTPS server/],
  ['refused', /was refused|connection refused/],
  ['unknown name', /no such host/],
  ['no answer', /i\/o timeout|no route to host/],
] as const;

export type ConnectionFailure = (typeof errorPatterns)[number][0];

export function readConnectionFailure(
  events: readonly TraceEvent[],
): { kind: ConnectionFailure; error: string } | undefined {
  if (ofKind(events, 'connection.opened', 'handshake.failed').length > 0) return undefined;
  const error = ofKind(events, 'command.finished')[0]?.data.stderr.trim().split('\n').at(-1) ?? '';
  const [kind] = errorPatterns.find(([, pattern]) => pattern.test(error)) ?? [];
  return kind && { kind, error };
}
