import { Cluster, display } from '#engine';

const cluster = new Cluster();
const token = await cluster.kubectl('create token default');
const files = {
  'me.crt': `
subject=O=system:masters, CN=kubernetes-admin
issuer=CN=kubernetes
notAfter=2027-12-31T00:00:00Z`,
  'me.key': 'your private key',
  'robot.token': token.stdout,
};
const env = { KUBECONFIG: 'users.yaml:~/.kube/config' };

for (const line of ['auth whoami', 'run nginx --image nginx'])
  display(await cluster.kubectl(line, { files, env }));
