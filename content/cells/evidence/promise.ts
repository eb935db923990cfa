import { Cluster, display } from '#engine';

const cluster = new Cluster();
const answer = await cluster.kubectl('run nginx --image ngnix');
display(`${answer.stdout}exit code ${answer.exitCode}`);
await cluster.sleep('30s');
display((await cluster.kubectl('get pods')).stdout);
