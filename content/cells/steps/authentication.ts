import { Cluster, display } from '#engine';

const cluster = new Cluster();
const token = await cluster.kubectl('create token default');
// users.yaml says which of these files kubectl uses.
const withCertificate = (certificate: string) => ({
  env: { KUBECONFIG: 'users.yaml:~/.kube/config' },
  files: {
    'me.crt': certificate,
    'me.key': 'your private key',
    'robot.token': token.stdout,
  },
});

const you = withCertificate(`
subject=O=system:masters, CN=kubernetes-admin
issuer=CN=kubernetes
notAfter=2027-12-31T00:00:00Z`);
cluster.endSetup(you); // For all later commands
const myName = 'auth whoami -o jsonpath={..username}';
display(await cluster.kubectl(myName));
display(await cluster.kubectl('run nginx --image nginx'));
