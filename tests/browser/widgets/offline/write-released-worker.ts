/** Replaces a built book's service worker with the first release's, and fills in the file hashes. */
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

export function writeReleasedWorker(folder: string): void {
  const file = join(folder, 'service-worker.js');
  const list = /^const files = (.*);$/m.exec(readFileSync(file, 'utf8'))?.[1] ?? '';
  const hashOf = (name: string): string =>
    createHash('sha256')
      .update(readFileSync(join(folder, name)))
      .digest('hex')
      .slice(0, 24);
  const files = Object.keys(JSON.parse(list)).map((name) => [name, hashOf(name)]);
  const worker = readFileSync(join(import.meta.dirname, 'released-worker.js'), 'utf8');
  writeFileSync(
    file,
    worker.replace('__FILES__', () => JSON.stringify(Object.fromEntries(files))).replace('__BYTES__', '1'),
  );
}
