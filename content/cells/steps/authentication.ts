import { Cluster, display } from '#engine';

const cluster = new Cluster();
// users.yaml can send this ServiceAccount's token instead.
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

const who = 'Username {..username}, groups {..groups}';
const whoami = `auth whoami -o jsonpath='${who}'`;
for (const line of [whoami, 'run nginx --image nginx'])
  display(await cluster.kubectl(line, { files, env }));
