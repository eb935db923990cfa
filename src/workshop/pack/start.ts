/**
 * The entry point of the workshop pack's server. The build bundles it as `serve.mjs`, which needs Node 18 or
 * later, and serves the folder `book` next to it.
 */
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { filesIn } from '../../cli/site/book-files.ts';
import { unpackParts } from '../../cli/site/unpack-parts.ts';
import { UsageError, UserError } from '../../cli/user-error.ts';
import { MIN_NODE_VERSION } from '../../runtime/node-version.ts';
import { parseOptions } from './options.ts';
import { type Contents, readPackFiles } from './pack-zip.ts';
import { runWorkshop } from './workshop.ts';

const usage = `Serves the book to a room.

  node serve.mjs [--port 4321] [--host ADDRESS] [--class]

  --port    where to listen; if that port is in use, the server takes the next free one
  --host    listen on localhost and this address only; 127.0.0.1 keeps other computers out
  --class   adds the class view, and your own mysteries from the folder “mysteries” (Node ${MIN_NODE_VERSION} or later)`;

async function start(args: string[]): Promise<void> {
  if (args.includes('--help')) return console.log(usage);
  const options = parseOptions(args);
  const folder = dirname(fileURLToPath(import.meta.url));
  const book = join(folder, 'book');
  if (!existsSync(join(book, 'index.html')))
    throw new UserError(
      'The book isn’t in this folder. Unpack the whole zip file, and start the server there.',
    );
  unpackParts(join(book, 'runtime'));
  const readPack = (): Promise<Contents> =>
    readPackFiles(folder, ['README.txt', 'LICENSE', 'serve.mjs', 'serve.py', 'book']);
  await runWorkshop({ ...options, book: filesIn(book), readPack, folder });
}

try {
  await start(process.argv.slice(2));
} catch (error) {
  const { code, message } = error as NodeJS.ErrnoException;
  const isUsage = error instanceof UsageError || String(code).startsWith('ERR_PARSE_ARGS');
  if (!isUsage && !(error instanceof UserError)) throw error;
  console.error(isUsage ? `${message}\n\n${usage}` : message);
  process.exitCode = 1;
}
