import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

// Once a second, ask kubectl, and then ask nginx itself.
const home = '/api/v1/namespaces/default/pods/nginx/proxy/';
const visit = `get --raw ${home} | grep title`;
for (let tries = 1; tries <= 12; tries++) {
  const pods = await cluster.kubectl('get pods --no-headers');
  const page = await cluster.kubectl(visit);
  display(pods.stdout + (page.stdout || page.stderr));
  if (pods.stdout.includes('1/1') && !page.stderr) break;
  await cluster.sleep('1s');
}
