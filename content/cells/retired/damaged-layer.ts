import { Cluster, display } from '#engine';

const cluster = new Cluster({ faults: [{ image: 'nginx' }] });
await cluster.kubectl('run nginx --image nginx');
await cluster.sleep('5s');

display((await cluster.kubectl('get pods')).stdout);
const [nginx] =
  cluster.pod('nginx')?.status.containerStatuses ?? [];
const error = nginx?.state?.waiting?.message ?? 'No error.';
// Shorten the digests, and start a new line at each colon.
display(
  error.replaceAll(/\w{56}\b/g, '…').replaceAll(': ', ':\n'),
);
