import { apiServer } from './api-server.ts';
import { Docker } from './docker.ts';
import { dockerKubelet } from './docker-kubelet.ts';
import { HOST, listen } from './listen.ts';
import type { KubeObject } from './objects.ts';
import { startParts } from './parts.ts';
import type { PodStatus } from './pod-worker.ts';
import { Store } from './store.ts';
import { type Columns, columnsByKind } from './tables.ts';

const HOW_TO_USE = `This is your control plane's API server.
To use it, open a terminal in its folder, and type:

  export KUBECONFIG="$PWD/kubeconfig.yaml"
  kubectl --context small run nginx --image nginx
  kubectl --context small get pods

README.md has more, including the line for PowerShell.
`;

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
const store = new Store();
const server = apiServer(store, {
  columns: {
    ...columnsByKind,
    ...(usesDocker && { Pod: withContainers }),
  },
});

const site = async (request: Request) =>
  new URL(request.url).pathname === '/'
    ? new Response(HOW_TO_USE)
    : server(request);

const { PORT = '8080' } = process.env;
const port = await listen(site, Number(PORT)).catch((error) =>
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

// A second Ctrl+C also interrupts the first one's `docker rm`.
// So each one starts over, and only the last one exits.
let interrupts = 0;
if (docker)
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'])
    process.on(signal, async () => {
      const mine = ++interrupts;
      console.log('Removing the containers…');
      const error = await docker.close().catch(String);
      if (mine < interrupts) return;
      if (error) quit(error);
      process.exit();
    });

// A bug in one part shouldn't end the whole cluster.
process.on('uncaughtException', (error) =>
  console.error(error),
);
process.on('unhandledRejection', (error) =>
  console.error('Is an await missing?', error),
);

console.log(`Listening at http://${HOST}:${port}`);
if (port !== 8080)
  console.log(`In kubeconfig.yaml, change 8080 to ${port}.`);
console.log(HOW_TO_USE);
startParts(
  store,
  server,
  docker && ((api, node) => dockerKubelet(api, node, docker)),
);
