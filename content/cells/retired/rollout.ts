import { Cluster, display } from '#engine';

// Settings. The picture's controls change them.
const probe: boolean = false;
const preStopSeconds = 0;
const startSeconds = 0;

const start = `sleep ${startSeconds}
  exec nginx -g 'daemon off;'`;
const check = { httpGet: { port: 80 }, periodSeconds: 1 };
const preStop = { sleep: { seconds: preStopSeconds } };
const nginx = {
  name: 'nginx',
  image: 'nginx',
  ...(startSeconds > 0 && { command: ['sh', '-c', start] }),
  ...(probe ? { readinessProbe: check } : {}),
  ...(preStopSeconds > 0 && { lifecycle: { preStop } }),
};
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
      spec: { containers: [nginx] },
    },
  },
});
await cluster.kubectl('expose deployment web --port 80');
await cluster.sleep(`${3 + startSeconds}s`);

// A client on the node opens ten connections a second.
const { stdout: address } = await cluster.kubectl(
  'get service web -o jsonpath={.spec.clusterIP}',
);
const count = 10 * (4 + startSeconds + preStopSeconds);
const client = cluster.ssh(
  'node-1',
  `for i in $(seq ${count}); do
    curl -sS -m 1 -o /dev/null ${address} & sleep 0.1
  done; wait`,
);
await cluster.sleep('400ms');
await cluster.kubectl('rollout restart deployment web');
const { stderr } = await client;

const requests = cluster.trace.ofKind('traffic.sent');
const lost = requests.filter(
  ({ data }) => data.outcome !== 'answered',
);
display(`Lost ${lost.length} of ${requests.length} requests.`);
display(stderr || 'The client logged no errors.');
