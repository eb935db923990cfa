import { Cluster, display } from '#engine';

const cluster = new Cluster();
const command = 'run nginx --image nginx';

// A dry run prints the Pod instead of sending it.
const dryRun = '--dry-run=client -o yaml';
display(await cluster.kubectl(`${dryRun} ${command}`));

// This time, kubectl sends the Pod.
display(await cluster.kubectl(command));
