import { Cluster, display } from '#engine';

const hostNetwork = false;
const securityContext = {
  runAsUser: 1000,
  capabilities: { drop: ['ALL'] },
};
const script = `
  sysctl net.ipv4.ip_unprivileged_port_start
  httpd -f -p 80`;

const args = ['sh', '-c', script];
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    hostNetwork,
    containers: [
      { name: 'web', image: 'busybox', args, securityContext },
    ],
  },
});
await cluster.sleep('10s');
display((await cluster.kubectl('logs web')).stdout);
display((await cluster.kubectl('get pods')).stdout);
