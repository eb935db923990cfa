/**
 * Serves the built book.
 *
 *     node scripts/serve.ts [--build] [--port 4321] [--host localhost] [--folder dist] [--base /] [--no-isolation]
 *
 * With --build it builds the book first, and serves the pages that are ready meanwhile. That's `npm start`.
 * With --build or --webcontainers, the Run button tries a WebContainer even without an API key.
 * --no-webcontainers turns that off.
 *
 * Takes the next free port if the port is taken, unless `--strict-port`. The pages get the headers that make a page
 * cross-origin isolated, which only WebContainers need. To serve a classroom, see `npm run pack`.
 */

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { otherPortWarning } from '../src/cli/site/greeting.ts';
import { serve } from '../src/cli/site/site-server.ts';
import { UnfinishedBook } from '../src/cli/site/unfinished-book.ts';
import { site } from '../src/explain/site.ts';
import { startHeaders } from '../src/runtime/site-marks.ts';
import { buildBook } from './build-book.ts';

const { values } = parseArgs({
  allowNegative: true,
  options: {
    build: { type: 'boolean', default: false },
    port: { type: 'string', default: '4321' },
    host: { type: 'string', default: 'localhost' },
    folder: { type: 'string', default: resolve(import.meta.dirname, '../dist') },
    base: { type: 'string', default: '/' },
    isolation: { type: 'boolean', default: true },
    webcontainers: { type: 'boolean' },
    'strict-port': { type: 'boolean', default: false },
  },
});
const book = values.build ? new UnfinishedBook(values.folder) : undefined;
if (!book && !existsSync(join(values.folder, 'index.html'))) {
  console.error(`There’s no index.html in ${values.folder}. Run npm run build first.`);
  process.exit(1);
}
const wanted = Number(values.port);
const { url, port } = await serve({
  folder: values.folder,
  port: wanted,
  host: values.host,
  base: values.base,
  isolation: values.isolation,
  strictPort: values['strict-port'],
  ...((values.webcontainers ?? values.build) && { pageHeaders: startHeaders }),
  ...(book && { middleware: book }),
});
if (wanted !== 0 && port !== wanted) console.log(`${otherPortWarning(wanted, port)}\n`);
if (book) {
  console.log(`${site.name} is being built. You can open ${url} now: each page shows as soon as it's ready.`);
  const status = await buildBook((message) => book.handleBuildMessage(message));
  if (status !== 0) process.exit(status);
  book.finish();
}
console.log(`${site.name} is at ${url}`);
