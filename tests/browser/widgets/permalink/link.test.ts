/**
 * Tests that permalinks round-trip, that version 1 stays readable, and that invalid links get clear errors.
 */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { decodeLink, encodeLink, type Link } from '../../../../src/browser/widgets/permalink/link.ts';
import { deflated } from './deflated.ts';

const place = {
  step: 14,
  kind: 'nodes.scored',
  object: 'default/nginx',
  ordinal: 1,
  digest: '0123abcd',
  engine: '0.1.0',
};
const link: Link = {
  cell: 'handoff/gather.ts',
  code: "import { Cluster } from '#engine';\n\n// Grüße, 🚢\nnew Cluster();\n",
  seed: 7,
  runtime: 'webcontainer',
  place,
};

test('a link round-trips through encodeLink and decodeLink', async () => {
  expect(await decodeLink(await encodeLink(link))).toEqual(link);
  expect(await decodeLink(await encodeLink({ cell: 'a.ts' }))).toEqual({ cell: 'a.ts' });
});

test('any code survives the round trip', { tags: ['slow'] }, async () => {
  await fc.assert(
    fc.property(fc.string({ unit: 'binary', maxLength: 300 }), async (code) => {
      const read = await decodeLink(await encodeLink({ cell: 'a.ts', code }));
      expect(read.code).toBe(code);
    }),
    { numRuns: 20 },
  );
});

// These stand for links that people have already shared. Never change them: give a new format a new version.
describe('version 1 links still decode', () => {
  test.each([
    [
      'packed',
      '#v1.d.NY5BasMwFESvIqaLtCDsOCkUlGUWvYQ3svTtqJW_jCSTgvFFsgnkHN3lQj1CESHbmXnDW2DIeyicNNvQ9_Wg84lilRMkTLAEBTdOIWaxiKOfU6YoVtHHMIrNC_HgmDaHlluua_EZ77_3K0nxd73cWmY6P5HXt0PLkEhEFupDIs6c3Vjez9SZwFk7pgiJyWtDUAtSpgmqeZf4dmyhwMFSqpIJkSwkQvdFJkPBUq9nn-vi8lOKaB1rD9VIWDdQKqNts9vrzhTwIV2yqqm2WNd_',
      link,
    ],
    [
      'plain',
      '#v1.p.eyJjZWxsIjoiYS50cyIsImNvZGUiOiJuZXcgQ2x1c3RlcigpOyIsInNlZWQiOjd9',
      { cell: 'a.ts', code: 'new Cluster();', seed: 7 },
    ],
  ])('%s', async (_how, hash, expected) => {
    expect(await decodeLink(hash)).toEqual(expected);
  });
});

const plain = (value: unknown): string =>
  `#v1.p.${Buffer.from(typeof value === 'string' ? value : JSON.stringify(value)).toString('base64url')}`;
const packed = (bytes: Uint8Array): string => `#v1.${deflated(bytes)}`;

describe('an invalid or malicious link gets a clear error', () => {
  test.each([
    ['of a later version', '#v2.z.abc', 'A newer version'],
    ['with nothing in it', '#v1.d.', 'is missing or has changed'],
    ['with an unknown encoding', '#v1.x.abcd', 'is missing or has changed'],
    ['with characters outside base64url', '#v1.d.<script>', 'is missing or has changed'],
    ['that is cut off', packed(Buffer.from(JSON.stringify(link))).slice(0, -8), 'is missing or has changed'],
    ['that isn’t JSON', plain('cell'), 'is missing or has changed'],
    ['that is a list', plain([]), 'is missing or has changed'],
    ['without a cell', plain({ code: '' }), 'is missing or has changed'],
    ['with path traversal in the cell', plain({ cell: '../../etc/passwd' }), 'is missing or has changed'],
    ['with a selector in the cell', plain({ cell: 'a"],body,[x="' }), 'is missing or has changed'],
    [
      'with code that isn’t a string',
      plain({ cell: 'a.ts', code: { length: 3 } }),
      'is missing or has changed',
    ],
    [
      'with a seed that is a program',
      plain({ cell: 'a.ts', seed: '1;alert(1)' }),
      'is missing or has changed',
    ],
    ['with a fractional seed', plain({ cell: 'a.ts', seed: 1.5 }), 'is missing or has changed'],
    ['with an unknown runtime', plain({ cell: 'a.ts', runtime: 'eval' }), 'is missing or has changed'],
    [
      'with an out-of-range step',
      plain({ cell: 'a.ts', place: { ...place, step: 24 } }),
      'is missing or has changed',
    ],
    ['with an incomplete bookmark', plain({ cell: 'a.ts', place: { step: 1 } }), 'is missing or has changed'],
    ['that exceeds the length limit', `#v1.p.${'A'.repeat(70_000)}`, 'too long'],
    ['that decompresses to 30 MB', packed(new Uint8Array(30_000_000)), 'too long'],
  ])('a link %s', async (_what, hash, message) => {
    await expect(decodeLink(hash)).rejects.toThrow(message);
  });

  test('a text that is too long is refused when the link is made', async () => {
    await expect(encodeLink({ cell: 'a.ts', code: 'x'.repeat(250_000) })).rejects.toThrow(
      'too long for a link',
    );
  });

  test('unknown fields in a link are dropped', async () => {
    expect(await decodeLink(plain({ cell: 'a.ts', __proto__: 1, extra: '<img>' }))).toEqual({ cell: 'a.ts' });
  });
});
