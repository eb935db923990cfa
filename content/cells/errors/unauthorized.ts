import { Cluster, display } from '#engine';

const kubeconfig = `
clusters:
- name: here
  cluster:
    server: https://172.18.0.2:6443
    certificate-authority: ca.crt
users:
- name: me
  user: { token: expired }
contexts:
- name: here
  context: { cluster: here, user: me }
current-context: here
`;

const cluster = new Cluster();
const files = {
  '~/.kube/config': kubeconfig,
  '~/.kube/ca.crt': 'subject=CN=kubernetes',
};
display((await cluster.kubectl('get pods', { files })).stderr);
