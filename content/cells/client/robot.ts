import { Cluster, display } from '#engine';

const cluster = new Cluster();
const binding = '--clusterrole=edit --serviceaccount=ci:robot';
await cluster.kubectl('create namespace ci');
await cluster.kubectl('create serviceaccount robot -n ci');
await cluster.kubectl(
  `create rolebinding robot -n ci ${binding}`,
);
const token = await cluster.kubectl('create token robot -n ci');
cluster.endSetup({
  files: {
    'ca.crt': 'subject=CN=kubernetes',
    'robot.token': token.stdout,
  },
});

const line = 'run web --image nginx --kubeconfig robot.yaml';
const { stdout, stderr } = await cluster.kubectl(line);
display(`$ kubectl ${line}\n${stdout}${stderr}`.trim());
