import { Cluster } from '#engine';

const cluster = new Cluster();
for (const image of ['nginx:1.29', 'nginx:1.30']) {
  const manifest = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: '${image}' }]`;
  const files = { 'web.yaml': manifest };
  await cluster.kubectl('apply -f web.yaml', { files });
}

for (const { actor, kind, data } of cluster.trace.events) {
  if (kind === 'command.started') console.log(data.line);
  if (kind === 'request.sent' && actor === 'kubectl')
    console.log(`  ${data.method} ${data.path}`);
}
