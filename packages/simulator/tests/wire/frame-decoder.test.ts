import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Cluster } from '#engine';
import { DecodeError } from '../../src/wire/http2/decode-error.ts';
import { scaleForSoak } from '../soak.ts';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
const wire = await cluster.wire();
const decode = (hex: string) => wire.frames(Buffer.from(hex.replaceAll(' ', ''), 'hex'));

test.each([
  ['0000', 'FRAME_SIZE_ERROR at byte 0: A frame starts with 9 bytes, but this one ends after 2.'],
  [
    '000005 00 00 00000001 61',
    'at byte 0: The length of this DATA frame is 5, but its payload ends after 1 byte.',
  ],
  ['000000 00 00 00000000', "PROTOCOL_ERROR at byte 5: DATA frames can't be on stream 0."],
  ['000000 04 01 00000000 000000 04 00 00000001', 'at byte 14: SETTINGS frames have to be on stream 0.'],
  ['000001 06 00 00000000 00', 'at byte 0: The length of this PING frame is 1, but it has to be 8.'],
  ['000001 04 00 00000000 00', 'has to be a multiple of 6.'],
  ['000006 04 01 00000000 000200000000', 'has to be 0 in an ACK.'],
  ['000006 04 00 00000000 000200000002', 'at byte 11: ENABLE_PUSH is 2'],
  ['000006 04 00 00000000 000480000000', 'FLOW_CONTROL_ERROR at byte 11'],
  ['000004 07 00 00000000 00000001', 'has to be at least 8.'],
  ['000004 08 00 00000000 00000000', "at byte 9: A WINDOW_UPDATE can't add 0 bytes."],
  ['000002 00 08 00000001 0200', 'at byte 9: The padding is longer than the frame.'],
  ['000002 01 04 00000001 82be', "COMPRESSION_ERROR at byte 10: There's no entry 62"],
  ['000003 01 04 00000001 4181ff', "at byte 10: This string isn't valid Huffman code."],
  ['000003 01 04 00000001 410561', 'at byte 10: This string needs 5 bytes'],
  ['000002 01 04 00000001 8220', 'at byte 10: The table size can only change before the first header.'],
  ['000003 01 04 00000001 3fe21f', 'at byte 9: The table size is 4097'],
  ['000007 01 04 00000001 ffffffffffffff', 'at byte 9: This number is too large.'],
  ['000001 01 00 00000001 82 000001 09 04 00000001 80', "at byte 19: There's no entry 0"],
  ['000001 01 00 00000001 82 000000 00 00 00000001', "at byte 13: The headers of stream 1 aren't complete"],
  ['000001 01 00 00000001 82', 'at byte 9: The headers are cut off'],
  ['000000 09 04 00000001', 'at byte 3: This CONTINUATION has no headers to continue.'],
])('decoding %s fails with: %s', (hex, message) => {
  expect(() => decode(hex)).toThrow(message);
});

test('padding, priority, CONTINUATION and unknown types are valid', () => {
  const frames = decode(
    '000009 01 28 00000001 01 000000000f 4101 00 000001 09 04 00000001 61 000001 63 ff 00000000 00',
  );
  expect(frames).toMatchObject([
    { type: 'HEADERS', flags: ['PADDED', 'PRIORITY'] },
    { type: 'CONTINUATION', headers: [[':authority', 'a']] },
    { type: 'type 99' },
  ]);
});

test('randomly corrupted frames either decode fully, or fail no earlier than the first corrupt one', async () => {
  const sent = wire.records.filter(({ from, type }) => from === 'client' && type === 'application_data');
  const intact = Buffer.concat(sent.map(({ content }) => content.bytes));
  const starts = [0];
  for (const { bytes } of wire.frames(intact)) starts.push((starts.at(-1) ?? 0) + bytes.length);
  const offset = fc.noBias(fc.nat(intact.length - 1));
  const changes = fc.array(fc.tuple(offset, fc.nat(255)), { maxLength: 4 });
  const property = fc.property(changes, fc.oneof(fc.constant(intact.length), offset), (changed, length) => {
    const damaged = Buffer.from(intact).subarray(0, length);
    for (const [at, byte] of changed) damaged[at] = byte;
    try {
      return Buffer.concat(wire.frames(damaged).map(({ bytes }) => bytes)).equals(damaged);
    } catch (error) {
      if (!(error instanceof DecodeError)) throw error;
      const first = Math.min(length, ...changed.map(([at]) => at));
      return error.offset >= (starts.findLast((start) => start <= first) ?? 0) && error.offset < length;
    }
  });
  await fc.assert(property, { numRuns: scaleForSoak(500), seed: 1 });
});
