import { Cluster } from '#engine';

const cluster = new Cluster();
const command = "run crash --image busybox -- sh -c 'exit 1'";
await cluster.kubectl(command);
const { stdout } = await cluster.kubectl('get pods -w', {
  interruptAfter: '1m',
});
console.log(stdout);
