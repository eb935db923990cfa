/** `one-pod serve`: the book's cluster as an API server, until it's interrupted. */
import { resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { host } from '#engine';
import { waitForInterrupt } from '../server/listen.ts';
import { UserError } from '../user-error.ts';
import { lockFolder } from './folder-lock.ts';
import { parseOptions, type ServeOptions } from './options.ts';
import { startServer } from './server.ts';

export { help } from './options.ts';

export async function run(args: string[]): Promise<void> {
  const options = parseOptions(args);
  // Yield with `setImmediate`, which is much faster than the engine's browser-compatible default.
  host.macrotask = () => setImmediate();
  host.readerError = (name, error) =>
    console.error(`${name}: ${error instanceof Error ? error.message : error}`);
  const unlock = options.data ? lockFolder(options.data) : undefined;
  try {
    await serve(options);
  } finally {
    unlock?.();
  }
}

async function serve(options: ServeOptions): Promise<void> {
  let cannotSave: (error: Error) => void = () => {};
  const ended = Promise.race([
    waitForInterrupt(),
    new Promise<Error>((failed) => {
      cannotSave = failed;
    }),
  ]);
  const server = await startServer(options, { report: console.error, log: console.error, cannotSave });
  console.log(`The API server is listening on ${server.url}
${options.data ? `The cluster is saved in ${options.data}.` : "The cluster isn't saved. To keep it, use --data FOLDER."}

To use it, run this in another terminal:

  export KUBECONFIG=${shellQuote(resolve(options.kubeconfig))}
  kubectl run nginx --image nginx

Press Ctrl+C to stop.`);
  const error = await ended;
  await server.close();
  if (error) throw new UserError(`Stopped because the cluster couldn't be saved: ${error.message}`);
}

const shellQuote = (path: string): string =>
  /^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
