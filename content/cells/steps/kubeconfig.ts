import { Cluster, display } from '#engine';

const KUBECONFIG = '~/.kube/config:prod.conf';
const flag = '--context prod';
const uniqueNames = false;

// Your first file calls its cluster "kubernetes".
const name = uniqueNames ? 'prod' : 'kubernetes';
const prod = `
clusters:
- name: ${name}
  cluster: { server: 'https://10.0.9.5:6443' }
contexts:
- name: prod
  context: { cluster: ${name}, user: kubernetes-admin }
current-context: prod`;

const cluster = new Cluster();
await cluster.kubectl(
  'config rename-context kubernetes-admin@kubernetes test',
);
const result = await cluster.kubectl(
  `run nginx --image nginx ${flag}`,
  { files: { 'prod.conf': prod }, env: { KUBECONFIG } },
);
const used = cluster.trace.ofKind('kubeconfig.loaded').pop();
if (used) display(`kubectl calls ${used.data.server}`);
display(result);
