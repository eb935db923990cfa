import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, onTestFinished, test } from 'vitest';
import { addPackAttribute, createZip, readPackFiles } from '../../../src/workshop/pack/pack-zip.ts';
import { createTempFolder, removeFolder } from '../../cli/running-service.ts';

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
