/**
 * Sets up the class server: loads the book's contents and the instructor's mysteries, opens the database, and
 * generates a new instructor key.
 */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { addToGitignore } from '../../cli/server/gitignore.ts';
import type { BookFiles } from '../../cli/site/book-files.ts';
import { serverAddressesOf } from '../../cli/site/lan-addresses.ts';
import type { RunningServer } from '../../cli/site/site-server.ts';
import { checkNodeVersion } from '../../runtime/node-version.ts';
import type { Catalog } from '../agenda/catalog.ts';
import type { ClassContents } from '../protocol/contents.ts';
import { ClassRequests } from './class-requests.ts';
import { ClassStore } from './class-store.ts';
import { MysteryFolder } from './mystery-folder.ts';
import { ServerLock } from './server-lock.ts';
import { describeStoreError, retryWhileLocked } from './store-errors.ts';

export interface OpenedClass {
  readonly requests: ClassRequests;
  readonly key: string;
  readonly file: string;
  readonly mysteries: MysteryFolder;
  /**
   * Records the server's address, and starts watching the mysteries. Call this once the server is listening.
   */
  begin(server: Pick<RunningServer, 'address' | 'port'>): Promise<void>;
  close(): void;
}

interface NotOpened {
  /** The error message to print for the instructor. */
  readonly error: string;
  readonly hasServer?: true;
}

/** Opens the class whose class.sqlite and `mysteries/` are in `folder`. */
export async function openClassInFolder(folder: string, book: BookFiles): Promise<OpenedClass | NotOpened> {
  const error = checkNodeVersion('The class view', process.versions.node);
  if (error) return { error };
  // A static import would crash the pack's server on Node.js 18, which has no `node:sqlite`.
  const sqlite = await import('node:sqlite');
  const file = join(folder, 'class.sqlite');
  try {
    const contents = JSON.parse(String(await book.read('class/contents.json'))) as ClassContents;
    const catalog = JSON.parse(String(await book.read('class/catalog.json'))) as Catalog;
    const lock = new ServerLock(new sqlite.DatabaseSync(join(folder, 'class.lock')));
    if (!lock.acquire()) {
      const where = lock.url ? `at ${lock.url}` : 'in another terminal';
      lock.release();
      return {
        error: `A server for this class is already running ${where}\nUse that one, or press Ctrl+C in its terminal first.`,
        hasServer: true,
      };
    }
    // The database has people's names, and so do SQLite's side files, such as class.sqlite-journal.
    addToGitignore(folder, ['/class.sqlite*', '/class.lock*']);
    const database = new sqlite.DatabaseSync(file);
    const store = await retryWhileLocked(() => new ClassStore(database));
    const key = randomBytes(12).toString('base64url');
    const bookIds = contents.mysteries.map(({ id }) => id);
    const mysteries = new MysteryFolder(join(folder, 'mysteries'), bookIds);
    // Load the mysteries now, because a participant's page may send results as soon as the server listens.
    await mysteries.refresh();
    let listensOn = '127.0.0.1';
    const lanAddresses = (): readonly string[] => serverAddressesOf(listensOn).others;
    return {
      requests: new ClassRequests({ store, key, contents, catalog, mysteries, lanAddresses }),
      key,
      file,
      mysteries,
      async begin({ address, port }) {
        listensOn = address;
        lock.announce(port);
        await mysteries.watch(console.log);
      },
      close() {
        mysteries.stop();
        store.close();
        lock.release();
      },
    };
  } catch (error) {
    const why = describeStoreError(error) ?? `${error instanceof Error ? error.message : error}.`;
    return { error: `Couldn’t open the class view. ${why}` };
  }
}
