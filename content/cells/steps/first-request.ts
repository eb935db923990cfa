import { Cluster, display } from '#engine';

const cluster = new Cluster({ nodes: 2 });
await cluster.kubectl('create -f pods.yaml -f service.yaml');
await cluster.kubectl('run client --image busybox -- sleep 1d');
await cluster.sleep('4s'); // The Pods start, and get rules.

// The client sends 12 requests to the Service.
const request = 'wget -qO /dev/null -T 1 web:80';
const loop = `for i in $(seq 12); do ${request}; done`;
await cluster.kubectl(`exec client -- sh -c '${loop}'`);

// nginx logs each request that it answers.
for (const pod of ['web-1', 'web-2', 'web-3']) {
  const log = (await cluster.kubectl(`logs ${pod}`)).stdout;
  display(`${pod} answered ${log.match(/GET/g)?.length ?? 0}`);
}
