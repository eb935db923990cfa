import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const withoutNginx: string[] = [];
const hasProbe = true;
const port = 80;

const cluster = new Cluster();
const probe = { tcpSocket: { port: 80 }, periodSeconds: 1 };
for (const name of ['web-1', 'web-2', 'web-3']) {
  const container = {
    name: 'nginx',
    image: 'nginx',
    ...(hasProbe && { readinessProbe: probe }),
    ...(withoutNginx.includes(name) && {
      command: ['sleep', '1d'],
    }),
  };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: 'web' } },
    spec: { nodeName: 'node-2', containers: [container] },
  });
}
await cluster.kubectl('create service clusterip web --tcp 80');
await cluster.kubectl('run client --image busybox -- sleep 1d');
await cluster.sleep('5s');

const wget = `wget -qO /dev/null -T 1 web:${port}`;
const loop = `for i in $(seq 12); do ${wget}; done`;
await cluster.kubectl(`exec client -- sh -c '${loop}'`);

const requests = cluster.trace.ofKind('traffic.sent');
const lines = requests.map(({ data }) => {
  const pod = data.endpoint?.pod ?? 'no Pod';
  return `${data.to}:${data.port} → ${pod}: ${data.outcome}`;
});
display(lines.join('\n'));
