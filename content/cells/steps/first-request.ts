import { Cluster, type Container, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
const there = { nodeName: 'node-2' };
const probe = { tcpSocket: { port: 80 }, periodSeconds: 1 };

const withoutNginx: string[] = [];
const hasProbe = true;
const port = 80;

for (const name of ['web-1', 'web-2', 'web-3']) {
  const web: Partial<Container> = { image: 'nginx' };
  if (withoutNginx.includes(name))
    web.command = ['sleep', '1d'];
  if (hasProbe) web.readinessProbe = probe;
  await cluster.run(name, web, there, '-l app=web');
}
await cluster.kubectl('create svc clusterip web --tcp 80');
const request = `wget -qO /dev/null -T 1 web:${port}`;

const client = { image: 'busybox', args: ['sleep', '1d'] };
await cluster.run('client', client, { nodeName: 'node-1' });
await cluster.sleep('4s');
const loop = `for i in $(seq 12); do ${request}; done`;
await cluster.kubectl(`exec client -- sh -c '${loop}'`);

const lines = cluster.trace
  .ofKind('traffic.sent')
  .map(({ data: { to, port, endpoint, outcome } }) => {
    const pod = endpoint?.pod?.split('/')[1] ?? 'no Pod';
    return `${to}:${port} → ${pod}: ${outcome}`;
  });
const counted = [...new Set(lines)].sort().map((line) => {
  const { length } = lines.filter((each) => each === line);
  return `${line} ${length}×`;
});
display(counted.join('\n'));
