/**
 * Tests the npm package's copy of the book, with a tiny fake book. tests/e2e/package.spec.ts uses the real
 * one.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, zipSync } from 'fflate';
import { unpackTar } from 'modern-tar';
import { expect, onTestFinished, test } from 'vitest';
import { archiveOfPack } from '../../scripts/package-book.ts';
import { readArchive } from '../../src/cli/book/archive.ts';
import { withTarball } from '../../src/cli/book/tarball.ts';
import { filesIn } from '../../src/cli/site/book-files.ts';
import { serve } from '../../src/cli/site/site-server.ts';
import { createTempFolder, removeFolder } from './running-service.ts';

test('the book archive has only the pages and the on-demand scripts from the workshop pack', async () => {
  const folder = createTempFolder({});
  onTestFinished(() => removeFolder(folder));
  const picture = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  const files = {
    'serve.mjs': Buffer.from('server'),
    'book/index.html': Buffer.from('first\npage'),
    'book/one-pod.tgz': Buffer.from('package'),
    'book/empty.txt': Buffer.from(''),
    'book/a/é.png': picture,
    'book/from-file/page.js': Buffer.from('script'),
    'book/runtime/0f3a9c21/on-demand.js': Buffer.from('onePodParts={"part.js":"run()"}'),
  };
  const zip = zipSync(
    Object.fromEntries(Object.entries(files).map(([name, all]) => [`one-pod/${name}`, all])),
  );
  writeFileSync(join(folder, 'pack.zip'), zip);
  const book = await readArchive(await archiveOfPack(join(folder, 'pack.zip')));
  const options = { port: 0, host: '127.0.0.1', base: '/', isolation: true, strictPort: true };
  const { url, close } = await serve({ ...options, folder: book });
  onTestFinished(close);
  const texts = ['', 'empty.txt', 'runtime/0f3a9c21/part.js'].map(async (path) =>
    (await fetch(url + path)).text(),
  );
  expect(await Promise.all(texts)).toEqual(['first\npage', '', 'run()']);
  expect(await (await fetch(`${url}a/é.png`)).bytes()).toEqual(picture);
  for (const path of ['serve.mjs', '..%2fserve.mjs', 'from-file/page.js', 'one-pod.tgz', 'a/'])
    expect((await fetch(url + path)).status, path).toBe(404);
});

test('the installed package serves its own tarball, without the book or npm scripts', async () => {
  const folder = createTempFolder({
    LICENSE: 'license',
    'package.json': '{"name":"one-pod","scripts":{"prepare":"build"}}',
  });
  onTestFinished(() => removeFolder(folder));
  mkdirSync(join(folder, 'lib'));
  for (const name of ['one-pod.js', 'book.br']) writeFileSync(join(folder, 'lib', name), 'code');
  const options = { port: 0, host: '127.0.0.1', base: '/', isolation: true, strictPort: true };
  const { url, close } = await serve({ ...options, folder: withTarball(filesIn(folder), folder) });
  onTestFinished(close);
  const entries = await unpackTar(gunzipSync(await (await fetch(`${url}one-pod.tgz`)).bytes()));
  expect(entries.map(({ header, data }) => [header.name, new TextDecoder().decode(data)])).toEqual([
    ['package/LICENSE', 'license'],
    ['package/lib/one-pod.js', 'code'],
    ['package/package.json', '{\n  "name": "one-pod"\n}'],
  ]);
});
