import { Cluster, display } from '#engine';

const manifest = `
apiVersion: v1
kind: Pod
metadata: { name: web }
spec:
  containers: [{ name: web, image: nginx }]`;
const files = { 'web.yaml': manifest };

const emptyCache = true;
const second = 'run web --image nginx';

// A new folder for the cache has nothing in it yet.
const env = { KUBECACHEDIR: emptyCache ? '/tmp/new' : '' };
const cluster = new Cluster();
for (const line of ['run nginx --image nginx', second]) {
  const since = cluster.now;
  display(await cluster.kubectl(line, { env, files }));
  display(await cluster.requests({ client: 'kubectl', since }));
}
