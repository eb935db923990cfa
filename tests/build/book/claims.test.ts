import { expect, test } from 'vitest';
import { findInRecording, toSearchableText } from '../../../src/build/book/recording-lookup.ts';

test('a place in a recording is found by id, by name and by path', () => {
  expect(findInRecording('story/nginx.json', ['e0002'])).toMatchObject([
    { id: 'e0002', kind: 'api-request' },
  ]);
  expect(findInRecording('story/nginx.json', ['setup.versions'])).toHaveLength(1);
  expect(() => findInRecording('story/nginx.json', ['e9999'])).toThrow(
    "story/nginx.json has no entry or path 'e9999'",
  );
  expect(() => findInRecording('story/other.json', [])).toThrow(
    'there is no recording story/other.json in tests/golden/',
  );
});

test('what a value says is its JSON, its texts and its fields', () => {
  const said = toSearchableText({ name: 'a', body: '{"kind":"Pod"}', ports: [{ port: 80 }] });
  expect(said).toContain('{"kind":"Pod"}');
  expect(said).toContain('port: 80');
});
