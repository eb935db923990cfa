/** Why a command never got as far as a certificate. Such a command has no connection in the trace, only its error. */
import type { TraceEvent } from '#engine';
import { ofKind } from '../../../../../explain/questions/run.ts';

const signs = [
  ['plain HTTP', /server rejected our request|HTTP request to an HTTPS server/],
  ['refused', /was refused|connection refused/],
  ['unknown name', /no such host/],
  ['no answer', /i\/o timeout|no route to host/],
] as const;

export type DeadEnd = (typeof signs)[number][0];

export function deadEndOf(events: readonly TraceEvent[]): { kind: DeadEnd; error: string } | undefined {
  if (ofKind(events, 'connection.opened', 'handshake.failed').length > 0) return undefined;
  const error = ofKind(events, 'command.finished')[0]?.data.stderr.trim().split('\n').at(-1) ?? '';
  const [kind] = signs.find(([, sign]) => sign.test(error)) ?? [];
  return kind && { kind, error };
}
