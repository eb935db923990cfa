import { Cluster, display } from '#engine';

const cluster = new Cluster();
const options = '--dry-run=server -o jsonpath={.metadata}';
const command = `run nginx --image nginx ${options}`;
const { stdout } = await cluster.kubectl(command);
display(JSON.parse(stdout));
const { stderr } = await cluster.kubectl('get pods');
display(stderr);
