import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

// To crictl, a "pod" is a sandbox.
display(await cluster.ssh('node-1', 'crictl pods'));

// Which Linux namespaces does pause share with others?
const list = await cluster.ssh('node-1', 'lsns | grep /pause');
for (const row of list.stdout.split('\n')) {
  const [, type, count] = row.split(/ +/);
  if (Number(count) > 1)
    display(`${type} namespace: ${count} processes`);
}
display(await cluster.kubectl('describe pods | grep ^IP:'));
