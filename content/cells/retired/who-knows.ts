import { Cluster, display } from '#engine';

// Settings. The picture's controls change the first two.
const trouble: string = 'crash';
const probe: string = 'none';
const periodSeconds = 5;
const killAtMs = 6200;
const restart: boolean = true;

const scripts: Record<string, string> = {
  // The shell keeps the container running without nginx.
  hang: 'nginx; sleep 1000',
  slow: 'sleep 10; nginx -g "daemon off;"',
  slower: 'sleep 20; nginx -g "daemon off;"',
};
const script = scripts[trouble];
const check = { httpGet: { port: 80 }, periodSeconds };
const nginx = {
  name: 'nginx',
  image: 'nginx',
  ...(script && { command: ['sh', '-c', script] }),
  ...(probe !== 'none' && { [`${probe}Probe`]: check }),
};
const pod = JSON.stringify({
  spec: {
    containers: [nginx],
    restartPolicy: restart ? 'Always' : 'Never',
    terminationGracePeriodSeconds: 1,
  },
});
const cluster = new Cluster();
await cluster.kubectl(
  `run nginx --image nginx --overrides '${pod}'`,
);

const home = '/api/v1/namespaces/default/pods/nginx/proxy/';
const visit = () => cluster.kubectl(`get --raw ${home}`);
const kill = () => cluster.ssh('node-1', 'pkill -9 nginx');
const status = '.status.containerStatuses[0]';
const waitFor = (field: string, value: string | number) =>
  cluster.kubectl(
    'wait pod/nginx --timeout=2m ' +
      `--for=jsonpath='{${status}.${field}}'=${value}`,
  );

await cluster.until({ time: `${killAtMs}ms` });
if (script) {
  await visit();
  if (trouble === 'hang') await kill();
  for (let count = 0; count < 19; count++) {
    await visit();
    await cluster.sleep('5s');
  }
} else if (restart) {
  await kill();
  for (const count of [1, 2, 3]) {
    await waitFor('restartCount', count);
    await cluster.sleep('5s');
    await kill();
  }
  await waitFor('state.waiting.reason', 'CrashLoopBackOff');
} else {
  await kill();
  await cluster.sleep('3s');
}

let id = '';
for (const { at, kind, data } of cluster.trace.events) {
  const time = `${Math.round(at / 1000)} ms`;
  if (
    kind === 'container.state' &&
    data.container === 'nginx'
  ) {
    id = data.id;
    display(`${time}, containerd: ${data.state}`);
  }
  if (kind === 'pleg.event' && data.container === id)
    display(`${time}, PLEG: ${data.type}`);
}
