import { expect, test } from 'vitest';
import type { Catalog } from '../../../src/workshop/agenda/catalog.ts';
import { addressOf, shortAddress } from '../../../src/workshop/slides/address.ts';

const catalog: Catalog = { scenes: [], steps: [], questions: [], tasks: [], agendas: [] };
const publicAddress = 'https://example.org/one-pod/';

test.each([
  'http://localhost:8080/',
  'http://127.0.0.1/book/',
  'http://[::1]/',
  'file:///stick/',
  'file://server/book/',
])('the room can’t open %s, so it gets the public address, if there is one', (folder) => {
  expect(addressOf({ room: undefined, catalog }, new URL(folder))).toBeUndefined();
  expect(addressOf({ room: undefined, catalog: { ...catalog, publicAddress } }, new URL(folder))).toBe(
    publicAddress,
  );
});

test('the room gets the copy that the projector shows', () => {
  const folder = new URL('http://192.168.1.20:8000/team/book/');
  const address = addressOf({ room: undefined, catalog: { ...catalog, publicAddress } }, folder);
  expect(shortAddress(address ?? '')).toBe('192.168.1.20:8000/team/book');
});
