import { Cluster } from '#engine';

const cluster = new Cluster();
const token = await cluster.kubectl('create token default');
const folder = '/var/run/secrets/kubernetes.io/serviceaccount';
const files = {
  '~/.kube/config': '',
  [`${folder}/token`]: token.stdout,
  [`${folder}/namespace`]: 'default',
  [`${folder}/ca.crt`]: 'subject=CN=kubernetes',
};
const env = {
  KUBERNETES_SERVICE_HOST: '10.96.0.1',
  KUBERNETES_SERVICE_PORT: '443',
};
cluster.endSetup({ files, env });

const pods = await cluster.kubectl('get pods');
console.log(pods.stdout + pods.stderr);
