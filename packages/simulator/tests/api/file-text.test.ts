import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fileDecoder } from '../../src/api/encoding/file-text.ts';
import { filesNextTo } from '../../src/workstation/program-files.ts';

const text = 'owner: Jürgen\n';

test.each(
  Object.entries({
    'UTF-8': Buffer.from(text),
    'UTF-8 with a BOM': Buffer.from(`\ufeff${text}`),
    'Latin-1': Buffer.from(text, 'latin1'),
    'UTF-16LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
    'UTF-16BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
    'UTF-16LE without a BOM': Buffer.from(text, 'utf16le'),
    'UTF-16BE without a BOM': Buffer.from(text, 'utf16le').swap16(),
  }),
)('a file in %s is decoded correctly, from disk and in chunks', (_, bytes) => {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  writeFileSync(join(folder, 'objects.yaml'), bytes);
  expect(filesNextTo(join(folder, 'a.ts'))).toEqual({ 'objects.yaml': text });
  for (const at of [2, 9]) {
    const decode = fileDecoder();
    expect(decode(bytes.subarray(0, at), true) + decode(bytes.subarray(at), true)).toBe(text);
  }
});
