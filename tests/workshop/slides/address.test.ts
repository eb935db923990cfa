import { expect, test } from 'vitest';
import type { Catalog } from '../../../src/workshop/agenda/catalog.ts';
import { audienceUrlOf, formatShortUrl, parsePagePath } from '../../../src/workshop/slides/address.ts';

const catalog: Catalog = { scenes: [], steps: [], questions: [], tasks: [], agendas: [] };
const publicAddress = 'https://example.org/one-pod/';

test.each([
  'http://localhost:8080/',
  'http://127.0.0.1/book/',
  'http://[::1]/',
  'file:///stick/',
  'file://server/book/',
])('audienceUrlOf replaces the local URL %s with the public address, if there is one', (folder) => {
  expect(audienceUrlOf({ room: undefined, catalog }, new URL(folder))).toBeUndefined();
  expect(audienceUrlOf({ room: undefined, catalog: { ...catalog, publicAddress } }, new URL(folder))).toBe(
    publicAddress,
  );
});

test('if the slides are served on the network, the audience gets that address instead of the public one', () => {
  const folder = new URL('http://192.168.1.20:8000/team/book/');
  const address = audienceUrlOf({ room: undefined, catalog: { ...catalog, publicAddress } }, folder);
  expect(formatShortUrl(address ?? '')).toBe('192.168.1.20:8000/team/book');
});

test('parsePagePath accepts each way to name one of the book’s pages, and no other link', () => {
  const parse = (href: string) => parsePagePath(href, new URL('http://localhost:4321/book/'));
  for (const href of ['2-gate', '/2-gate/', '../2-gate/index.html', 'http://localhost:4321/book/2-gate/'])
    expect(parse(href), href).toBe('2-gate/');
  expect(parse('/')).toBe('');
  for (const href of ['', '//host/', '/\\host', 'example.com/a', 'javascript:a', 'a/../../b', 'class/#key=1'])
    expect(parse(href), href).toBeUndefined();
});
