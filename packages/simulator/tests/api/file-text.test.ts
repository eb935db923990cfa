import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { fileDecoder, fileText } from '../../src/api/encoding/file-text.ts';
import { host } from '../../src/sim/host.ts';
import { filesNextTo, readFile } from '../../src/workstation/program-files.ts';

const text = 'owner: Jürgen\n';

test.each(
  Object.entries({
    'UTF-8': Buffer.from(text),
    'UTF-8 with a BOM': Buffer.from(`\ufeff${text}`),
    'UTF-16LE': Buffer.from(`\ufeff${text}`, 'utf16le'),
    'UTF-16BE': Buffer.from(`\ufeff${text}`, 'utf16le').swap16(),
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

test.each([
  ['Latin-1', Buffer.from(`a: b\r\n\r\n${text}`, 'latin1'), 3],
  ['UTF-16LE without a BOM', Buffer.from(text, 'utf16le'), 1],
  ['UTF-16BE without a BOM', Buffer.from('a: b\n', 'utf16le').swap16(), 1],
  ['UTF-8 with a damaged end', Buffer.concat([Buffer.from(text + text), Buffer.from([0xe9, 0x0a])]), 3],
])('a file in %s is rejected with its line, wherever its chunks end', (_, bytes, line) => {
  const message = `Line ${line} of a.yaml isn’t UTF-8 text. Save the file as UTF-8.`;
  expect(() => fileText(bytes, 'a.yaml')).toThrow(message);
  for (let at = 2; at < bytes.length; at++) {
    const decode = fileDecoder('a.yaml');
    expect(() => decode(bytes.subarray(0, at), true) + decode(bytes.subarray(at), true)).toThrow(message);
  }

  const folder = mkdtempSync(join(tmpdir(), 'one-pod-'));
  const { files = {} } = host;
  onTestFinished(() => {
    host.files = files;
    rmSync(folder, { recursive: true });
  });
  writeFileSync(join(folder, 'a.yaml'), bytes);
  writeFileSync(join(folder, 'b.yaml'), text);
  host.files = filesNextTo(join(folder, 'a.ts'));
  expect(readFile('b.yaml')).toBe(text);
  expect(() => readFile('a.yaml')).toThrow(message);
});

test('a valid file may contain U+FFFD, as a Pod’s truncated termination message does', () => {
  expect(fileText(Buffer.from('message: \ufffd'))).toBe('message: \ufffd');
});
