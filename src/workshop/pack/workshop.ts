/**
 * Serves the book, and with `--class` also the class API. Used by the pack's `serve.mjs` and by `one-pod
 * book`.
 */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import type { BookFiles } from '../../cli/site/book-files.ts';
import { formatGreeting, otherPortWarning } from '../../cli/site/greeting.ts';
import { serverAddressesOf } from '../../cli/site/lan-addresses.ts';
import { type RunningServer, serve } from '../../cli/site/site-server.ts';
import { UserError } from '../../cli/user-error.ts';
import { asClassEdition } from '../server/class-edition.ts';
import type { OpenedClass } from '../server/open-class.ts';
import type { WorkshopOptions } from './options.ts';
import type { Contents } from './pack-zip.ts';
import { withTakeHomeZip } from './take-home.ts';

export interface Workshop extends WorkshopOptions {
  readonly book: BookFiles;
  /** The folder that contains class.sqlite and `mysteries/`. */
  readonly folder: string;
  /** Reads the files for the zip that a class's participants can take home. */
  readPack(): Promise<Contents>;
}

/** Runs the server until Ctrl+C. Rejects with a UserError if the server can't start. */
export async function runWorkshop(workshop: Workshop): Promise<void> {
  const opened = workshop.class ? await openClass(workshop) : undefined;
  try {
    const server = await listen(workshop, opened);
    // Handle these signals, so that they can't kill the process in the middle of a database write.
    const interrupted = new Promise((resolve) => {
      for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, resolve);
    });
    const { port, address } = server;
    console.log(formatGreeting(port, serverAddressesOf(address)));
    if (workshop.port !== 0 && port !== workshop.port)
      console.log(`\n${otherPortWarning(workshop.port, port)}`);
    if (opened) {
      console.log(classGreeting(opened, `http://localhost:${port}/`));
      await opened.begin(server);
    } else if (!workshop.class && existsSync(join(workshop.folder, 'mysteries'))) {
      console.log('\nTo play or hand out the files in the folder “mysteries”, add --class.');
    }
    await interrupted;
    await server.close();
  } finally {
    opened?.close();
  }
}

async function listen(
  { book, readPack, port, host }: Workshop,
  opened?: OpenedClass,
): Promise<RunningServer> {
  try {
    return await serve({
      folder: opened
        ? withTakeHomeZip(asClassEdition(book), readPack, () => opened.requests.visibleMysteries)
        : book,
      port,
      host,
      base: '/',
      isolation: true,
      strictPort: false,
      // The browser saves the instructor's agendas by origin, so the presenter always opens on localhost.
      claimsLocalhost: true,
      ...(opened && { middleware: opened.requests }),
    });
  } catch (error) {
    const { code, syscall, message } = error as NodeJS.ErrnoException;
    if (syscall === 'getaddrinfo' || code === 'EADDRNOTAVAIL' || code === 'EAFNOSUPPORT')
      throw new UserError(`--host ${host} isn’t an address of this computer.`);
    throw syscall ? new UserError(`Couldn’t start the server: ${message}`) : error;
  }
}

async function openClass({ book, folder }: Workshop): Promise<OpenedClass | undefined> {
  const { openClassInFolder } = await import('../server/open-class.ts');
  const opened = await openClassInFolder(folder, book);
  if (!('error' in opened)) return opened;
  if (opened.hasServer) throw new UserError(opened.error);
  console.log(`${opened.error} The book is served without it.\n`);
  return undefined;
}

const classGreeting = ({ key, file, mysteries }: OpenedClass, url: string): string => `
The class view is at this address. It contains your key, so don’t share it:

  ${url}class/#key=${key}

When people open the book, it asks if they want to join the class. Their results are saved in
${file}

To add your own mysteries, save them in this folder. You don’t need to restart.
${mysteries.path}
`;
