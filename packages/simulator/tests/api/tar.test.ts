import { expect, test } from 'vitest';
import { packTar, type TarEntry, unpackTar } from '../../src/api/encoding/tar.ts';

const entries: TarEntry[] = [
  { name: 'café', kind: 'directory', mode: 0o755, text: '' },
  { name: `café/${'é'.repeat(80)}`, kind: 'file', mode: 0o600, text: '☕😀\n'.repeat(100) },
  { name: 'empty', kind: 'file', mode: 0o644, text: '' },
  { name: 'link', kind: 'link', mode: 0o777, text: 'x'.repeat(120) },
];

test('packTar writes whole 512-byte blocks, and unpackTar restores the entries', () => {
  const archive = packTar(entries);
  expect(Buffer.byteLength(archive) % 512).toBe(0);
  expect(unpackTar(archive)).toEqual(entries);
});

test('unpackTar returns undefined for plain text or a truncated archive', () => {
  expect(unpackTar('hello')).toBeUndefined();
  expect(unpackTar(packTar(entries).slice(0, 2_000))).toBeUndefined();
});
