import { setImmediate } from 'node:timers/promises';
import { apiServer } from './api-server.ts';
import { Client } from './client.ts';
import { controller } from './controller.ts';
import { Docker } from './docker.ts';
import { dockerKubelet } from './docker-kubelet.ts';
import { kubelet } from './kubelet.ts';
import { HOST, listen } from './listen.ts';
import type { KubeObject } from './objects.ts';
import type { PodStatus } from './pod-worker.ts';
import { scheduler } from './scheduler.ts';
import { Store } from './store.ts';
import { type Columns, columnsByKind } from './tables.ts';

function quit(...lines: string[]): never {
  console.error(lines.join('\n'));
  process.exit(1);
}

const flags = process.argv.slice(2);
const usesDocker = flags.includes('--docker');
if (flags.some((flag) => flag !== '--docker'))
  quit('Usage: node serve.ts [--docker]');

const statusOf = (pod: KubeObject) => pod.status as PodStatus;
const withContainers: Columns = {
  ...columnsByKind['Pod'],
  Status: (pod) => statusOf(pod).reason ?? statusOf(pod).phase,
  Restarts: (pod) => statusOf(pod).restarts ?? 0,
  URL: (pod) => statusOf(pod).url ?? '<none>',
};
const server = apiServer(new Store(), {
  columns: {
    ...columnsByKind,
    ...(usesDocker && { Pod: withContainers }),
  },
});

const { PORT = '8080' } = process.env;
const port = await listen(server, Number(PORT)).catch((error) =>
  quit(
    `Couldn't listen on port ${PORT} (${error.code}).`,
    'Stop the program that uses it, or set PORT to another',
    'number, and write that one into kubeconfig.yaml, too.',
  ),
);

// This port is ours, so its containers are left over.
const docker = usesDocker ? new Docker(port) : undefined;
await docker
  ?.removeAll()
  .catch((error) =>
    quit(
      `Couldn't use Docker: ${error.message}`,
      'Install and start it, so that `docker ps` works,',
      'or leave out --docker.',
    ),
  );
if (docker)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.once(signal, async () => {
      console.log('Removing the containers…');
      await docker.close().catch(console.error);
      process.exit();
    });

function clientFor(part: string): Client {
  const api = new Client(`http://${HOST}`, async (request) => {
    // Even a part that never rests leaves kubectl a turn.
    await setImmediate();
    return server(request);
  });
  api.onError = (error) => console.error(`${part}: ${error}`);
  return api;
}

console.log(`Listening at http://${HOST}:${port}`);
await Promise.all([
  controller(clientFor('controller')),
  scheduler(clientFor('scheduler')),
  ...['node-1', 'node-2'].map((node) =>
    docker
      ? dockerKubelet(clientFor(node), node, docker)
      : kubelet(clientFor(node), node),
  ),
]);
