import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const KUBECONFIG = '~/.kube/config:prod.conf';
const flag = '';
const uniqueNames = false;

const name = uniqueNames ? 'prod' : 'kubernetes';
const prod = `
current-context: prod
contexts:
- name: prod
  context: { cluster: ${name}, user: ${name}-admin }
clusters:
- name: ${name}
  cluster: { server: 'https://10.0.9.5:6443' }
users:
- name: ${name}-admin
  user: { token: secret }`;

const cluster = new Cluster();
await cluster.kubectl(
  'config rename-context kubernetes-admin@kubernetes test',
);
const answer = await cluster.kubectl(
  `run nginx --image nginx ${flag}`,
  { files: { 'prod.conf': prod }, env: { KUBECONFIG } },
);
display(answer.stdout + answer.stderr);
