import { expect, test } from 'vitest';
import {
  findInRecording,
  toSearchableText,
} from '../../../../src/generator/content/evidence/recording-lookup.ts';

test('findInRecording finds an entry by ID or path, and throws if it’s missing', () => {
  expect(findInRecording('story/nginx.json', ['e0002'])).toMatchObject([
    { id: 'e0002', kind: 'api-request' },
  ]);
  expect(findInRecording('story/nginx.json', ['setup.versions'])).toHaveLength(1);
  expect(() => findInRecording('story/nginx.json', ['e9999'])).toThrow(
    "story/nginx.json has no entry or path 'e9999'",
  );
  expect(() => findInRecording('story/other.json', [])).toThrow(
    'there is no recording story/other.json in packages/simulator/tests/golden/',
  );
});

test('toSearchableText includes a value’s strings unescaped, and its fields as “key: value”', () => {
  const text = toSearchableText({ name: 'a', body: '{"kind":"Pod"}', ports: [{ port: 80 }] });
  expect(text).toContain('{"kind":"Pod"}');
  expect(text).toContain('port: 80');
});
