/** `one-pod book`: the workshop's server, with the book from the package. */
import { existsSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { UserError } from '../user-error.ts';
import { type BookFiles, filesIn } from '../workshop/book-files.ts';
import { parseOptions } from '../workshop/options.ts';
import { runWorkshop } from '../workshop/workshop.ts';
import { ARCHIVE, filesInArchive } from './archive.ts';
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
  await runWorkshop({ ...options, host, book: openBook(), folder: process.cwd() });
}

function openBook(): BookFiles {
  if (import.meta.url.endsWith('.ts')) {
    const dist = new URL('../../../dist/', import.meta.url);
    if (existsSync(new URL('index.html', dist))) return filesIn(fileURLToPath(dist));
    throw new UserError("The book hasn't been built. Run npm run build first.");
  }
  const archive = new URL(ARCHIVE, import.meta.url);
  if (existsSync(archive))
    return withTarball(filesInArchive(readFileSync(archive)), fileURLToPath(new URL('../', archive)));
  throw new UserError(
    'This package was built without the book. Use the workshop pack, or pack it again without ONE_POD_BOOK=none.',
  );
}
