/** What the protocols of exec, attach and port-forward have in common. */
import type { LoggedStreamEvent } from '../../api/client/stream-log.ts';
import { bytesOf, chunks, concat, field, type LabeledBytes, textOf } from '../capture/fields.ts';

/** Go copies from one stream to another in pieces of this size. */
const PIECE_BYTES = 32 * 1024;
const PREVIEW_BYTES = 60;

export type StreamStep = LoggedStreamEvent | { readonly kind: 'ping'; readonly at: number; count: number };

/** Merges kubectl's periodic pings into the events, in time order. */
export function withPings(
  events: readonly LoggedStreamEvent[],
  from: number,
  until: number,
  period: number,
): StreamStep[] {
  const pings = Array.from({ length: Math.max(0, Math.ceil((until - from) / period) - 1) }, (_, count) => ({
    kind: 'ping' as const,
    at: from + (count + 1) * period,
    count,
  }));
  return [...events, ...pings].sort((a, b) => a.at - b.at);
}

export const textPieces = (text: string): LabeledBytes[] =>
  text ? chunks(streamBytes(text), PIECE_BYTES).map((bytes) => field('text', bytes, preview(bytes))) : [];

/**
 * Encodes a stream's text. A lone U+DC80 to U+DCFF stands for a raw byte, as in Python's `surrogateescape`.
 */
const streamBytes = (text: string): Uint8Array =>
  concat(
    text
      .split(/([\udc80-\udcff])/u)
      .map((part, index) => (index % 2 ? Uint8Array.of(part.charCodeAt(0) & 0xff) : bytesOf(part))),
  );

const preview = (bytes: Uint8Array): string =>
  JSON.stringify(textOf(bytes.subarray(0, PREVIEW_BYTES)).replaceAll('\0', '')).slice(1, -1) +
  (bytes.length > PREVIEW_BYTES ? '…' : '');
