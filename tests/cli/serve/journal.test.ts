import fs, { fstatSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { crc32 } from 'node:zlib';
import { expect, onTestFinished, test, vi } from 'vitest';
import { Journal, readJournal } from '../../../src/cli/serve/journal.ts';
import { temporaryFolder } from './served.ts';

const put = (name: string, revision: number, text = 'é') => ({
  key: `/registry/configmaps/default/${name}`,
  revision,
  object: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name }, data: { text } },
});

function newJournal() {
  const path = join(temporaryFolder(), 'cluster.journal');
  const failed = vi.fn();
  return {
    path,
    failed,
    journal: new Journal(path, { revision: 2, kubelets: [], writes: [put('a', 2)] }, failed),
  };
}

test('readJournal drops a last write that was truncated at any byte, and keeps the others', async () => {
  const { path, journal } = newJournal();
  const before = statSync(path).size;
  journal.append(put('b', 3));
  await journal.close();
  expect(readJournal(path)?.writes).toEqual([put('a', 2), put('b', 3)]);
  const whole = readFileSync(path);
  for (let length = before; length < whole.length; length++) {
    writeFileSync(path, whole.subarray(0, length));
    expect(readJournal(path)).toEqual({ revision: 2, kubelets: [], writes: [put('a', 2)] });
  }
});

test.each([
  ['within a line', 10],
  ['between two lines', 0],
])('a journal that was truncated %s causes a warning, and is backed up', async (_, more) => {
  const path = join(temporaryFolder(), 'cluster.journal');
  const writes = [put('a', 2), put('b', 3), put('c', 4)];
  await new Journal(path, { revision: 4, kubelets: [], writes }, vi.fn()).close();
  const warnings: string[] = [];
  readJournal(path, (text) => warnings.push(text));
  const whole = readFileSync(path, 'utf8');
  const cut = whole.slice(0, whole.lastIndexOf('\n', whole.indexOf('default/b')) + 1 + more);
  writeFileSync(path, cut);
  expect(readJournal(path, (text) => warnings.push(text))?.writes).toEqual([put('a', 2)]);
  expect(warnings).toEqual([
    expect.stringContaining('cut off after line 2. At least 2 of its objects are missing.'),
  ]);
  expect(readFileSync(/kept as (.*)\.$/.exec(warnings.join())?.[1] ?? '', 'utf8')).toBe(cut);
});

test('compaction removes old records, and preserves the revision of a deletion', async () => {
  const { path, journal } = newJournal();
  for (let revision = 3; revision < 13; revision++) journal.append(put('b', revision, 'x'.repeat(1 << 20)));
  journal.append({ key: put('b', 0).key, revision: 13 });
  await journal.saved();
  expect(statSync(path).size).toBeLessThan(1_000);
  expect(readJournal(path)?.revision).toBe(13);
  journal.append(put('c', 14));
  await journal.close();
  expect(readJournal(path)?.writes).toEqual([put('a', 2), put('c', 14)]);
});

test('compaction closes the journal before it replaces it, as Windows requires', async () => {
  const { renameSync } = fs;
  const opened = vi.spyOn(fs, 'openSync');
  const renamed = vi.spyOn(fs, 'renameSync').mockImplementation((from, to) => {
    const inode = statSync(to, { throwIfNoEntry: false })?.ino;
    if (inode && opened.mock.results.some(({ value }) => inodeOf(value) === inode)) throw new Error('EPERM');
    renameSync(from, to);
  });
  syncBuiltinESMExports();
  onTestFinished(() => {
    vi.restoreAllMocks();
    syncBuiltinESMExports();
  });
  const { journal } = newJournal();
  journal.append(put('b', 3, 'x'.repeat(9 << 20)));
  await journal.saved();
  await journal.close();
  expect(renamed).toHaveBeenCalledTimes(2);
});

function inodeOf(descriptor: number): number | undefined {
  try {
    return fstatSync(descriptor).ino;
  } catch {
    return undefined; // The file has been closed.
  }
}

test('after the disk has failed, no write counts as saved', async () => {
  const { path, journal, failed } = newJournal();
  rmSync(dirname(path), { recursive: true });
  journal.append(put('b', 3, 'x'.repeat(9 << 20)));
  await expect(journal.saved()).rejects.toThrow('ENOENT');
  journal.append(put('c', 4));
  await expect(journal.saved()).rejects.toThrow('ENOENT');
  expect(failed).toHaveBeenCalled();
  await journal.close();
});

const line = (json: string): string => `${crc32(json).toString(16).padStart(8, '0')} ${json}\n`;
const header = (version: number): string =>
  line(`{"format":"one-pod journal","version":${version},"revision":7,"kubelets":["node-1"]}`);

function read(text: string) {
  const path = join(temporaryFolder(), 'cluster.journal');
  writeFileSync(path, text);
  return readJournal(path);
}

test('readJournal reads version 1 of the format', () => {
  const text =
    header(1) + line(JSON.stringify(put('a', 5))) + line('{"key":"/registry/pods/default/a","revision":8}');
  expect(read(text)).toEqual({ revision: 8, kubelets: ['node-1'], writes: [put('a', 5)] });
});

test('readJournal rejects a file that is damaged, empty, or from a newer version', () => {
  expect(() => read(header(1) + line('{"revision":8}').replace(':8', ':9'))).toThrow(
    /Line 2 of .* is damaged/,
  );
  expect(() => read('')).toThrow("isn't a saved cluster");
  expect(() => read(header(2))).toThrow('has format version 2');
});
