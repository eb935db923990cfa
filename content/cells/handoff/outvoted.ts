import { Cluster, display } from '#engine';

const cluster = new Cluster({
  nodeLabels: { 'node-3': { price: 'low' } },
});
async function get(what: string, path: string) {
  const command = `get ${what} -o jsonpath={${path}}`;
  const { stdout } = await cluster.kubectl(command);
  return stdout.split(' ').sort().join(' ');
}

await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });
const weight = await get('pod nginx', '..weight');
display(`nginx prefers node-3, with weight ${weight}.`);
display(cluster.scores('nginx'));

// These Pods have no preferences.
await cluster.kubectl(
  'create deployment web --image nginx --replicas 3',
);
await cluster.sleep('10s');
const nodes = await get('pods -l app=web', '..nodeName');
display(`Replicas: ${nodes}`);
