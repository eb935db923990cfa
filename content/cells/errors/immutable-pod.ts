import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run web --image nginx');
const change = '{"spec": {"restartPolicy": "Never"}}';
const command = `patch pod web -p '${change}'`;
display((await cluster.kubectl(command)).stderr);
