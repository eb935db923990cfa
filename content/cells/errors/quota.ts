import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('create quota small --hard pods=1');
await cluster.sleep('1s');
await cluster.kubectl('run one --image nginx');
const command = 'run two --image nginx';
display((await cluster.kubectl(command)).stderr);
