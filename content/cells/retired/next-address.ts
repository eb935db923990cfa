import { Cluster } from '#engine';

const cluster = new Cluster({ nodes: 1 });
for (const name of ['ada', 'bob', 'cleo', 'dan']) {
  if (name === 'dan')
    await cluster.kubectl('delete pod bob --now');
  await cluster.kubectl(`run ${name} --image nginx`);
  await cluster.until({ pod: name, phase: 'Running' });
  const pod = cluster.pod(name);
  const address = pod?.status.podIP;
  console.log(name.padEnd(5), pod?.spec.nodeName, address);
}
