import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('apply -f pod.yaml');
await cluster.until({ pod: 'nginx', settled: true });

// PLEG asks containerd for this list once a second.
display(await cluster.ssh('node-1', 'crictl ps -a'));

// Only a request can tell whether nginx still answers.
const path = '/api/v1/namespaces/default/pods/nginx/proxy/';
let answers = 0;
for (let visit = 1; visit <= 16; visit++) {
  await cluster.sleep('4s');
  const page = await cluster.request({ method: 'GET', path });
  if (page.status === 200) answers++;
}
display(`nginx answered ${answers} of 16 requests.`);

// Between two restarts, the status lags until the next sync.
// A new annotation makes the kubelet sync the Pod right away.
const [status] =
  cluster.pod('nginx')?.status.containerStatuses ?? [];
if (status?.restartCount && status.state?.terminated) {
  await cluster.kubectl('annotate pod nginx sync=now');
  await cluster.sleep('2s');
}
display(await cluster.kubectl('get pods'));
const end =
  status?.state?.terminated ?? status?.lastState?.terminated;
if (end) display(`Last exit code: ${end.exitCode}`);
