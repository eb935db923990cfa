import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const first: string = 'delete';
const second: string = 'keep';
const isPaused = false;

const cluster = new Cluster({ nodes: 1 });
const kubectl = async (line: string) =>
  (await cluster.kubectl(line)).stdout.trim();
await kubectl('create deploy web --image nginx --replicas 2');
await cluster.sleep('3s');
const pods = (await kubectl('get pods -o name')).split('\n');

if (isPaused) await cluster.stop('kube-controller-manager');
for (const [index, action] of [first, second].entries()) {
  if (action === 'delete')
    await kubectl(`delete ${pods[index]} --wait=false`);
  if (action === 'relabel')
    await kubectl(`label ${pods[index]} app=debug --overwrite`);
}
if (isPaused) {
  await cluster.sleep('2s');
  await cluster.start('kube-controller-manager');
}
await cluster.sleep('2s');
display(await kubectl('get pods -L app'));
