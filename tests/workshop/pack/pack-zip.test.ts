import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { filesIn } from '../../../src/cli/site/book-files.ts';
import {
  addPackAttribute,
  createZip,
  PACK_FILE,
  readPackFiles,
  readZip,
} from '../../../src/workshop/pack/pack-zip.ts';
import { withTakeHomeZip } from '../../../src/workshop/pack/take-home.ts';
import { createTempFolder, removeFolder } from '../../cli/running-service.ts';
import { ownMystery } from '../server/small-book.ts';

test('the participants’ zip contains the book and its server, but not class.sqlite', async () => {
  const folder = createTempFolder({ 'serve.mjs': 'server', 'class.sqlite': 'names' });
  onTestFinished(() => removeFolder(folder));
  mkdirSync(join(folder, 'book/a'), { recursive: true });
  writeFileSync(
    join(folder, 'book/a/index.html'),
    addPackAttribute('index.html', Buffer.from('<html lang="en">é')),
  );
  const files = unzipSync(await createZip(await readPackFiles(folder, ['serve.mjs', 'serve.py', 'book'])));
  expect(
    Object.entries(files)
      .map(([name, content]) => [name, strFromU8(content)])
      .sort(),
  ).toEqual([
    ['one-pod/book/a/index.html', '<html lang="en" data-pack>é'],
    ['one-pod/serve.mjs', 'server'],
  ]);
});

test('the participants’ zip has the instructor’s mysteries, even if they’re added after a download', async () => {
  const mysteries: ReturnType<typeof ownMystery>[] = [];
  const readPack = async () => ({ 'serve.mjs': Buffer.from('server') });
  const book = withTakeHomeZip(filesIn(import.meta.dirname), readPack, () => mysteries);
  expect(Object.keys(readZip(await book.read(PACK_FILE)))).toEqual(['serve.mjs']);
  mysteries.push(ownMystery('shop', 'title: Shop'));
  expect(String(Buffer.from(readZip(await book.read(PACK_FILE))['mysteries/shop.yaml'] ?? []))).toBe(
    'title: Shop',
  );
});
