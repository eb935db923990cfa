import { Cluster, display } from '#engine';

const resources = { limits: { cpu: '2' } };

const cluster = new Cluster();
const container = { name: 'nginx', image: 'nginx', resources };
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: { containers: [container] },
});

const stored = cluster.pod('nginx')?.spec.containers[0];
display(`Limit: ${stored?.resources?.limits?.cpu ?? 'none'}`);
display(`Request: ${stored?.resources?.requests?.cpu}`);
