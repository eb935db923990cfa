import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Header } from '../../src/wire/http2/header-table.ts';
import { BlockReader, HpackDecoder } from '../../src/wire/http2/hpack-decoder.ts';
import { encodeInteger, HpackEncoder } from '../../src/wire/http2/hpack-encoder.ts';
import { huffmanDecode, huffmanEncode } from '../../src/wire/http2/huffman.ts';
import { scaleForSoak } from '../soak.ts';

const hex = (bytes: Uint8Array) => Buffer.from(bytes).toString('hex');
const bytes = (digits: string) => Buffer.from(digits, 'hex');

describe('HPACK encodes and decodes the examples in RFC 7541, appendix C', () => {
  test.each([
    ['C.1.1', 10, 5, '0a'],
    ['C.1.2', 1337, 5, '1f9a0a'],
    ['C.1.3', 42, 8, '2a'],
  ])('%s: the integer %i with a prefix of %i bits', (_, number, bits, encoded) => {
    expect(hex(encodeInteger(0, bits, number))).toBe(encoded);
    expect(new BlockReader(bytes(encoded)).integer(bits)).toBe(number);
  });

  test.each([
    [
      'C.2.1',
      ['custom-key', 'custom-header'],
      'incremental',
      55,
      '400a637573746f6d2d6b65790d637573746f6d2d686561646572',
    ],
    ['C.2.2', [':path', '/sample/path'], 'without', 0, '040c2f73616d706c652f70617468'],
    ['C.2.3', ['password', 'secret'], 'never', 0, '100870617373776f726406736563726574'],
    ['C.2.4', [':method', 'GET'], 'incremental', 0, '82'],
  ] as const)('%s: the header %j', (_, header, indexing, size, encoded) => {
    const [encoder, decoder] = [
      new HpackEncoder({ huffman: 'never', repeatedName: 'first' }),
      new HpackDecoder(),
    ];
    expect(hex(encoder.encode([header], indexing))).toBe(encoded);
    expect(decoder.decode(bytes(encoded)).headers).toEqual([header]);
    expect([encoder.table.size, decoder.table.size]).toEqual([size, size]);
  });

  const request = { ':method': 'GET', ':scheme': 'http', ':path': '/', ':authority': 'www.example.com' };
  const requests = {
    tableSize: 4096,
    sizes: [57, 110, 164],
    lists: [
      request,
      { ...request, 'cache-control': 'no-cache' },
      { ...request, ':scheme': 'https', ':path': '/index.html', 'custom-key': 'custom-value' },
    ],
  };
  const response = {
    ':status': '302',
    'cache-control': 'private',
    date: 'Mon, 21 Oct 2013 20:13:21 GMT',
    location: 'https://www.example.com',
  };
  const responses = {
    tableSize: 256,
    sizes: [222, 222, 215],
    lists: [
      response,
      { ...response, ':status': '307' },
      {
        ...response,
        ':status': '200',
        date: 'Mon, 21 Oct 2013 20:13:22 GMT',
        'content-encoding': 'gzip',
        'set-cookie': 'foo=ASDJKHQKBZXOQWEOPIUAXQWEOIU; max-age=3600; version=1',
      },
    ],
  };

  test.each([
    [
      'C.3',
      'never',
      requests,
      [
        '828684410f7777772e6578616d706c652e636f6d',
        '828684be58086e6f2d6361636865',
        '828785bf400a637573746f6d2d6b65790c637573746f6d2d76616c7565',
      ],
    ],
    [
      'C.4',
      'always',
      requests,
      [
        '828684418cf1e3c2e5f23a6ba0ab90f4ff',
        '828684be5886a8eb10649cbf',
        '828785bf408825a849e95ba97d7f8925a849e95bb8e8b4bf',
      ],
    ],
    [
      'C.5',
      'never',
      responses,
      [
        '4803333032580770726976617465611d4d6f6e2c203231204f637420323031332032303a31333a323120474d546e1768747470733a2f2f7777772e6578616d706c652e636f6d',
        '4803333037c1c0bf',
        '88c1611d4d6f6e2c203231204f637420323031332032303a31333a323220474d54c05a04677a69707738666f6f3d4153444a4b48514b425a584f5157454f50495541585157454f49553b206d61782d6167653d333630303b2076657273696f6e3d31',
      ],
    ],
    [
      'C.6',
      'always',
      responses,
      [
        '488264025885aec3771a4b6196d07abe941054d444a8200595040b8166e082a62d1bff6e919d29ad171863c78f0b97c8e9ae82ae43d3',
        '4883640effc1c0bf',
        '88c16196d07abe941054d444a8200595040b8166e084a62d1bffc05a839bd9ab77ad94e7821dd7f2e6c7b335dfdfcd5b3960d5af27087f3672c1ab270fb5291f9587316065c003ed4ee5b1063d5007',
      ],
    ],
  ] as const)(
    '%s: three header lists in a row, Huffman code %s',
    (_, huffman, { tableSize, sizes, lists }, blocks) => {
      const encoder = new HpackEncoder({ tableSize, huffman, repeatedName: 'first' });
      const decoder = new HpackDecoder(tableSize);
      for (const [index, block] of blocks.entries()) {
        const headers: Header[] = Object.entries(lists[index] ?? {});
        expect(hex(encoder.encode(headers))).toBe(block);
        expect(decoder.decode(bytes(block)).headers).toEqual(headers);
        expect([encoder.table.size, decoder.table.size]).toEqual([sizes[index], sizes[index]]);
      }
    },
  );
});

test('every byte has a Huffman code', () => {
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  expect(huffmanDecode(huffmanEncode(all))).toEqual(all);
  expect(hex(huffmanEncode(Uint8Array.of(22)))).toBe('fffffffb');
});

test('arbitrary headers round-trip through HPACK, with any table size', async () => {
  const word = fc.oneof(fc.constantFrom(':path', 'accept', 'a', ''), fc.string({ unit: 'binary' }));
  const property = fc.property(fc.nat(300), fc.array(fc.array(fc.tuple(word, word))), (size, lists) => {
    const [encoder, decoder] = [new HpackEncoder(), new HpackDecoder()];
    encoder.resize(size);
    for (const headers of lists) expect(decoder.decode(encoder.encode(headers)).headers).toEqual(headers);
  });
  await fc.assert(property, { numRuns: scaleForSoak(50), seed: 1 });
});
