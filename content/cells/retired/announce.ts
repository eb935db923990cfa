import type { PostBindPlugin } from '#engine';
import { Cluster, formatDuration } from '#engine';

const Announce: PostBindPlugin = {
  name: 'Announce',
  postBind(pod, nodeName) {
    const now = formatDuration(cluster.now);
    const { name } = pod.metadata;
    console.log(`${now}: ${name} is on ${nodeName}`);
  },
};

const cluster = new Cluster({
  scheduler: { plugins: [{ plugin: Announce }] },
});
for (const name of ['one', 'two']) {
  await cluster.kubectl(`run ${name} --image nginx`);
  await cluster.until({ pod: name, phase: 'Running' });
}
