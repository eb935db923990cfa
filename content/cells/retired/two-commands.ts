import { Cluster } from '#engine';

// The picture's controls change these two lines.
const emptyCache = true;
const second = 'run web --image nginx';

// A new folder for the cache has nothing in it yet.
const env = { KUBECACHEDIR: emptyCache ? '/tmp/new' : '' };

const manifest = `
apiVersion: v1
kind: Pod
metadata: { name: nginx }
spec:
  containers: [{ name: nginx, image: 'nginx:1.29' }]`;
const files = { 'nginx.yaml': manifest };

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx', { env });
await cluster.kubectl(second, { env, files });

for (const { actor, kind, data } of cluster.trace.events) {
  if (kind === 'command.started') console.log(data.line);
  if (kind === 'request.sent' && actor === 'kubectl')
    console.log(`  ${data.method} ${data.path}`);
}
