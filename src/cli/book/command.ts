/** `one-pod book`: runs the workshop server with the copy of the book that's in the npm package. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { MIN_NODE_VERSION } from '../../runtime/node-version.ts';
import { parseOptions } from '../../workshop/pack/options.ts';
import {
  addPackAttribute,
  type Contents,
  PACK_FILE,
  readPackFiles,
  readZip,
} from '../../workshop/pack/pack-zip.ts';
import { runWorkshop, type Workshop } from '../../workshop/pack/workshop.ts';
import { filesIn } from '../site/book-files.ts';
import { UserError } from '../user-error.ts';
import { ARCHIVE, readArchive } from './archive.ts';
import { withTarball } from './tarball.ts';

export const help = `Usage: one-pod book [OPTIONS]

Serves the book. It doesn't need the internet.

Options:
  --class         add the class view. Results go into ./class.sqlite, and your
                  own mysteries come from ./mysteries
  --host ADDRESS  where to listen (default: 127.0.0.1, or every address with --class)
  --port NUMBER   if it's in use, the server takes the next free one (default: 4321)

The guide for instructors is in the book, at /workshop/class/.`;

export async function run(args: string[]): Promise<void> {
  const options = parseOptions(args);
  const host = options.host ?? (options.class ? undefined : '127.0.0.1');
  await runWorkshop({ ...options, host, ...(await openBook()), folder: process.cwd() });
}

async function openBook(): Promise<Pick<Workshop, 'book' | 'readPack'>> {
  if (import.meta.url.endsWith('.ts')) {
    const dist = new URL('../../../dist/', import.meta.url);
    const { stat, read } = filesIn(fileURLToPath(dist));
    if (existsSync(new URL('index.html', dist)))
      return {
        book: { stat, read: async (path) => addPackAttribute(path, await read(path)) },
        readPack: async () => readZip(await read(PACK_FILE)),
      };
    throw new UserError("The book hasn't been built. Run npm run build first.");
  }
  const archive = new URL(ARCHIVE, import.meta.url);
  const root = fileURLToPath(new URL('../', archive));
  if (existsSync(archive))
    return {
      book: withTarball(await readArchive(readFileSync(archive)), root),
      readPack: () => readPackage(root),
    };
  throw new UserError(
    'This package was built without the book. Use the workshop pack, or pack it again without ONE_POD_BOOK=none.',
  );
}

/** Reads the installed package, and adds a `serve.mjs` so that it starts the same way as the workshop pack. */
const readPackage = async (root: string): Promise<Contents> => ({
  ...(await readPackFiles(root, ['LICENSE', 'package.json', 'lib'])),
  'serve.mjs': Buffer.from("process.argv.splice(2, 0, 'book');\nawait import('./lib/one-pod.js');\n"),
  'README.txt': Buffer.from(
    `To open the book, run this with Node ${MIN_NODE_VERSION} or later:\n\n  node serve.mjs\n`,
  ),
});
