/**
 * Returns a program that schedules many Pods on 1,000 nodes, and shows the last Pod's scores. `score` is the
 * expression that its Score plugin returns.
 */
export const manyNodesProgram = (score: string, pods = 200): string =>
  `
import { Cluster, display, type ScorePlugin } from '#engine';

const Mine: ScorePlugin = { name: 'Mine', score: (pod, node) => ${score} };

const cluster = new Cluster({ nodes: 1_000, scheduler: { score: [{ plugin: Mine, weight: 5 }] } });
const names = Array.from({ length: ${pods} }, (_, index) => 'web-' + index);
await Promise.all(names.map((name) => cluster.kubectl('run ' + name + ' --image nginx')));
await Promise.all(names.map((pod) => cluster.until({ pod, condition: 'PodScheduled' })));
display(cluster.scores('web-${pods - 1}'));
display(cluster.trace.ofKind('nodes.scored').length);
`.trimStart();
