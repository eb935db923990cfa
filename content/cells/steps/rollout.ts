import { Cluster, type Container, display } from '#engine';

const preStopSeconds = 0;
const hasProbe = false;
const startSeconds = 0;

const web: Container = { name: 'nginx', image: 'nginx' };
const sleep = { seconds: preStopSeconds };
if (preStopSeconds) web.lifecycle = { preStop: { sleep } };
const probe = { httpGet: { port: 80 }, periodSeconds: 1 };
if (hasProbe) web.readinessProbe = probe;
const nginx = "exec nginx -g 'daemon off;'";
const slowly = `sleep ${startSeconds}; ${nginx}`;
if (startSeconds) web.command = ['sh', '-c', slowly];

const labels = { app: 'web' };
const cluster = new Cluster({ nodes: 1 });
await cluster.create({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: { name: 'web' },
  spec: {
    replicas: 1,
    selector: { matchLabels: labels },
    template: {
      metadata: { labels },
      spec: { containers: [web] },
    },
  },
});
await cluster.kubectl('expose deployment web --port 80');
await cluster.sleep(`${3 + startSeconds}s`);

// A client on the node opens ten connections a second.
const { stdout: address } = await cluster.kubectl(
  'get service web -o jsonpath={.spec.clusterIP}',
);
const count = 10 * (4 + startSeconds);
const client = cluster.ssh(
  'node-1',
  `for i in $(seq ${count}); do
    curl -s -m 1 -o /dev/null ${address} & sleep 0.1
  done; wait`,
);
await cluster.sleep('400ms');
await cluster.kubectl('rollout restart deployment web');
await client;

const requests = cluster.trace.ofKind('traffic.sent');
const lost = requests.filter(
  ({ data }) => data.outcome !== 'answered',
);
display(`Lost ${lost.length} of ${requests.length} requests.`);
