import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import {
  Cluster,
  compareSchedulers,
  display,
  podRequests,
  readFile,
} from '#engine';

// Your plugin gives each node from 0 to 100 points.
// Try node.labels, node.pods, node.requested.milliCpu,
// allNodes() or (podRequests(pod).get('cpu') ?? 0).
function score(pod: ReadonlyPod, node: NodeInfo) {
  if (node.name === 'none') return 100;
  return 0;
}

const yours = { name: 'Yours', weight: 3 };
const taint = { name: 'TaintToleration', weight: 3 };

// What else a busy day counts: { name: (nodes) => number }
const figures = {};

// The scheduler calls create once, or once for each day.
let handle: Handle;
const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return { name: yours.name, score };
}
const plugin = { name: yours.name, defaultArgs: {}, create };
const plugins = [{ plugin, weight: yours.weight }];

// These weights are for one Pod. A busy day has scheduler.yaml.
const room = { name: 'NodeResourcesFit', weight: 1 };
const enabled = [taint, room];
const config = {
  profiles: [{ plugins: { score: { enabled } } }],
};
const cluster = new Cluster({ scheduler: { plugins, config } });

async function onePod() {
  await cluster.kubectl('run nginx --image nginx');
  await cluster.until({ pod: 'nginx', settled: true });
  if (cluster.pod('nginx'))
    display(cluster.scores('nginx').why);
}

async function busyDay() {
  const comparison = await compareSchedulers({
    cluster: readFile('cluster.yaml'),
    scheduler: { plugins, config: readFile('scheduler.yaml') },
    figures,
  });
  display(comparison.findings);
}

await onePod();
