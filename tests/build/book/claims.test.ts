import { expect, test } from 'vitest';
import { placeIn, textsOf } from '../../../src/build/book/recorded-places.ts';

test('a place in a recording is found by id, by name and by path', () => {
  expect(placeIn('story/nginx.json', ['e0002'])).toMatchObject([{ id: 'e0002', kind: 'api-request' }]);
  expect(placeIn('story/nginx.json', ['setup.versions'])).toHaveLength(1);
  expect(() => placeIn('story/nginx.json', ['e9999'])).toThrow(
    "story/nginx.json has no entry or path 'e9999'",
  );
  expect(() => placeIn('story/other.json', [])).toThrow(
    'there is no recording story/other.json in tests/golden/',
  );
});

test('what a value says is its JSON, its texts and its fields', () => {
  const said = textsOf({ name: 'a', body: '{"kind":"Pod"}', ports: [{ port: 80 }] });
  expect(said).toContain('{"kind":"Pod"}');
  expect(said).toContain('port: 80');
});
