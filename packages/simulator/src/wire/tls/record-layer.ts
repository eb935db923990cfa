/** Cuts what both sides write into records, and encrypts each with its sender's current keys. Source: Go's crypto/tls. */
import { group, type Side, slice, uint } from '../capture/fields.ts';
import type { Write } from '../http/http-steps.ts';
import type { TrafficKeys } from './key-schedule.ts';
import { type ContentType, TlsRecord } from './record.ts';

const CONTENT_BYTES_MAX = 16_384;
/**
 * Go's dynamic record sizing: the first record fits in one packet, and each later one grows by this size
 * until 128 KiB have been sent.
 */
const FIRST_RECORD_BYTES = 1186;
const GROWING_UNTIL_BYTES = 128 * 1024;

const alerts = { close_notify: 0, bad_certificate: 42 } as const;

class Sender {
  keys: TrafficKeys | undefined;
  sequence = 0;
  dataRecords = 0;
  bytes = 0;
}

export class RecordLayer {
  readonly records: TlsRecord[] = [];
  readonly #senders = { client: new Sender(), server: new Sender() };

  useKeys(side: Side, keys: TrafficKeys): void {
    this.#senders[side].keys = keys;
    this.#senders[side].sequence = 0;
  }

  write(type: ContentType, write: Write): void {
    const sender = this.#senders[write.from];
    for (let offset = 0; offset < write.content.bytes.length;) {
      const isGrowing = type === 'application_data' && sender.bytes < GROWING_UNTIL_BYTES;
      const limit = isGrowing ? FIRST_RECORD_BYTES * ++sender.dataRecords : Infinity;
      const size = Math.min(CONTENT_BYTES_MAX, limit);
      const content = slice(write.content, offset, offset + size);
      const unmasked = write.unmasked && slice(write.unmasked, offset, offset + size);
      const piece = { ...write, content, ...(unmasked && { unmasked }) };
      const record = new TlsRecord(piece, type, sender.keys, sender.sequence++);
      this.records.push(record);
      sender.bytes += record.bytes.length;
      offset += size;
    }
  }

  alert(at: number, from: Side, name: keyof typeof alerts): void {
    const level = name === 'close_notify' ? uint('level', 1, 1, 'warning') : uint('level', 1, 2, 'fatal');
    this.write('alert', { at, from, content: group(name, [level, uint('alert', 1, alerts[name], name)]) });
  }
}
