/** Tests that each kind of link survives what websites and email programs do to it. */
import { describe, expect, test } from 'vitest';
import { decodeStoryLink, encodeStoryLink } from '../../../../src/browser/pages/story/link.ts';
import { decodeLink, encodeLink } from '../../../../src/browser/widgets/permalink/link.ts';
import {
  formatMysteryHash,
  packFile,
  parseMysteryHash,
  unpackFile,
} from '../../../../src/extras/mysteries/page/address.ts';
import { defaultSetup } from '../../../../src/extras/rehearsal/core/report.ts';
import { decodeRehearsalLink, encodeRehearsalLink } from '../../../../src/extras/rehearsal/page/link.ts';
import { deflated } from './deflated.ts';

interface LinkKind {
  readonly name: string;
  encode(text: string): Promise<string>;
  /** Encodes a link as earlier releases did, so that its data can end in `_` or `-`. */
  encodeUnpadded(text: string): string;
  decode(hash: string): Promise<string | undefined>;
}

const originals = { webhook: '', plugin: '' };
const kinds: LinkKind[] = [
  {
    name: 'program',
    encode: (code) => encodeLink({ cell: 'a.ts', code }),
    encodeUnpadded: (code) => `#v1.${deflated(JSON.stringify({ cell: 'a.ts', code }))}`,
    decode: async (hash) => (await decodeLink(hash)).code,
  },
  {
    name: 'story',
    encode: async (plugin) =>
      (await encodeStoryLink({ input: { command: '' }, programs: { plugin }, scene: 'bind' }, originals))
        .fragment,
    encodeUnpadded: (plugin) => `#story1.${deflated(JSON.stringify({ command: '', plugin, scene: 'bind' }))}`,
    decode: async (hash) => (await decodeStoryLink(hash, originals)).programs.plugin,
  },
  {
    name: 'rehearsal',
    encode: async (manifest) => (await encodeRehearsalLink({ manifest, setup: defaultSetup })).fragment,
    encodeUnpadded: (manifest) => `#rehearsal1.${deflated(JSON.stringify({ manifest, ...defaultSetup }))}`,
    decode: async (hash) => (await decodeRehearsalLink(hash)).manifest,
  },
  {
    name: 'mystery',
    encode: async (text) => formatMysteryHash({ name: await packFile(text), seed: 1 }),
    encodeUnpadded: (text) => `#m1.${deflated(text)}/1`,
    decode: (hash) => unpackFile(parseMysteryHash(hash).name),
  },
];

const textOf = (number: number): string =>
  `apiVersion: v1\nkind: Pod\nmetadata:\n  name: web-${7 ** (number % 300)}-${number}\nspec:\n  containers:\n  - image: nginx\n    name: web\n`;
const texts = Array.from({ length: 600 }, (_, number) => textOf(number));

describe.for(kinds)('a link to a $name', ({ encode, encodeUnpadded, decode }) => {
  const fragile = texts.filter((text) => /[_-](\/1)?$/.test(encodeUnpadded(text)));

  test('ends in a letter or a digit', async () => {
    expect(fragile.length).toBeGreaterThan(0);
    for (const text of fragile) expect(await encode(text)).toMatch(/[a-z\d]$/i);
  });

  test.each<[string, (hash: string) => string]>([
    ['GitHub cuts off punctuation', (hash) => hash.replace(/[?!.,:*_~]+$/, '')],
    ['a chat ends it at the last letter or digit', (hash) => hash.replace(/[^a-z\d]+$/i, '')],
    ['a closing bracket follows it', (hash) => `${hash})`],
    ['an email program includes the end of the sentence', (hash) => `${hash}%3E).`],
    ['an email program wraps it', (hash) => hash.replace(/.{72}/g, '$&%0D%0A%20')],
  ])('opens if %s', async (_, change) => {
    for (const text of [textOf(0), ...fragile])
      for (const hash of [await encode(text), encodeUnpadded(text)])
        expect(await decode(change(hash))).toBe(text);
  });

  test('says that a part is missing if the shortened text from Slack was copied', async () => {
    const hash = await encode(textOf(0));
    await expect(decode(`${hash.slice(0, 50)}[%E2%80%A6]${hash.slice(-50)}`)).rejects.toThrow(
      'Part of this link is missing',
    );
  });
});
