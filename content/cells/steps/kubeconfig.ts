import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl(
  'config rename-context kubernetes-admin@kubernetes test',
);

// kubectl reads these files, separated by colons.
const env = { KUBECONFIG: '~/.kube/config' };
cluster.endSetup({ env }); // For all later commands
display(await cluster.kubectl('config get-contexts'));
const command = 'run nginx --image nginx';
display(await cluster.kubectl(command));
