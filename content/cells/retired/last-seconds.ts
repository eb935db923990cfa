import { Cluster, display } from '#engine';

const cluster = new Cluster();
const script = 'while true; do sleep 1; done';
await cluster.kubectl(
  `run app --image busybox -- sh -c '${script}'`,
);
await cluster.until({ pod: 'app', phase: 'Running' });

await cluster.kubectl('delete pod app --wait=false');
const watch = { interruptAfter: '40s' };
display((await cluster.kubectl('get pods -w', watch)).stdout);
