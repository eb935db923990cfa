/** A program with a ScorePlugin of the reader's, a thousand nodes and many Pods; it shows the last one's table. */
export const manyNodesProgram = (score: string, more = '', pods = 200): string =>
  `
import { Cluster, display, type ScorePlugin } from '#engine';

const Mine: ScorePlugin = { name: 'Mine', score: (pod, node) => ${score} };

const cluster = new Cluster({ nodes: 1_000, scheduler: { score: [{ plugin: Mine, weight: 5 }]${more} } });
const names = Array.from({ length: ${pods} }, (_, index) => 'web-' + index);
await Promise.all(names.map((name) => cluster.kubectl('run ' + name + ' --image nginx')));
await Promise.all(names.map((pod) => cluster.until({ pod, condition: 'PodScheduled' })));
display(cluster.scores('web-${pods - 1}'));
display(cluster.trace.ofKind('nodes.scored').length);
`.trimStart();
