import type { PreScorePlugin, ScorePlugin } from '#engine';
import { Cluster, display, Status } from '#engine';

type Average = { average: number };
const BelowAverage: PreScorePlugin & ScorePlugin = {
  name: 'BelowAverage',
  preScore(pod, nodes, state) {
    const pods = nodes.flatMap((node) => node.pods).length;
    if (pods === 0) return Status.skip();
    state.write('BelowAverage', {
      average: pods / nodes.length,
    });
    return undefined;
  },
  score(pod, node, state) {
    const data = state.read<Average>('BelowAverage');
    return node.pods.length < (data?.average ?? 0) ? 100 : 0;
  },
};

const cluster = new Cluster({
  nodes: 3,
  scheduler: { plugins: [{ plugin: BelowAverage }] },
});
for (const name of ['first', 'second']) {
  await cluster.kubectl(`run ${name} --image nginx`);
  await cluster.until({ pod: name, condition: 'PodScheduled' });
  display(cluster.scores(name));
}
