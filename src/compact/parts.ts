import { AsyncLocalStorage } from 'node:async_hooks';
import type { Server } from './api-server.ts';
import { Brake } from './brake.ts';
import { Client, Refused } from './client.ts';
import { controller } from './controller.ts';
import { custom } from './custom.ts';
import { kubelet } from './kubelet.ts';
import { scheduler } from './scheduler.ts';
import type { Store } from './store.ts';
import { wordsOf } from './words.ts';

/** Starts the API server's clients, and prints each write. */
export function startParts(
  store: Store,
  server: Server,
  runKubelet = kubelet,
): void {
  // Knows whose request the server is working on.
  const sender = new AsyncLocalStorage<string>();
  const brakes: Brake[] = [];

  store.watch(store.revision, (change) => {
    const name = sender.getStore() ?? 'kubectl';
    console.log(
      `${store.revision} ${name}: ${wordsOf(change)}`,
    );
    if (name === 'kubectl')
      for (const brake of brakes) brake.release();
  });

  function start(
    name: string,
    part: (api: Client) => Promise<void>,
  ): void {
    const brake = new Brake(name, store);
    brakes.push(brake);
    const api = new Client('http://small', async (request) => {
      await brake.pass(request);
      return sender.run(name, () => server(request));
    });
    api.onError = (error) =>
      error instanceof Refused
        ? console.error(`${name}: refused: ${error.message}`)
        : console.error(`${name}:`, error);
    void api.attempt(() => part(api));
  }

  for (const node of ['node-1', 'node-2'])
    start(node, (api) => runKubelet(api, node));
  start('scheduler', scheduler);
  start('controller', controller);
  start('custom', custom);
}
