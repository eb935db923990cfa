import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
await cluster.kubectl('apply -f deployment.yaml');
await cluster.kubectl('apply -f service.yaml');
await cluster.sleep('6s'); // Even a slow nginx is up by now.

// A client calls the Service ten times a second.
const loop = `for i in $(seq 65); do
  curl -sm 1 -o /dev/null 10.97.19.125 || echo lost &
  sleep 0.1
done | wc -l`;
const client = cluster.ssh('node-1', loop);

await cluster.sleep('400ms');
await cluster.kubectl('rollout restart deployment web');
display(`Lost requests: ${(await client).stdout.trim()}`);
