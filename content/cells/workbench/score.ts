import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import {
  type AnyPlugin,
  Cluster,
  compareSchedulers,
  display,
  podRequests,
  readFile,
  Status,
} from '#engine';

// Your plugin gives each node from 0 to 100 points.
// Try node.labels, node.pods, node.requested.milliCpu,
// allNodes() or (podRequests(pod).get('cpu') ?? 0).
function score(pod: ReadonlyPod, node: NodeInfo) {
  if (node.name === 'none') return 100;
  return 0;
}

// Add other functions to this object, such as normalizeScore.
const plugin: AnyPlugin = { name: 'Yours', score };
const yours = { name: plugin.name, weight: 3 };

// What else a busy day counts: { name: (nodes) => number }
const figures = {};

// Each scheduler calls create when it starts.
let handle: Handle;
const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return plugin;
}
const factory = { name: plugin.name, defaultArgs: {}, create };
const plugins = [{ plugin: factory, weight: yours.weight }];

// kubectl talks to this cluster. Each day has its own.
const cluster = new Cluster({ scheduler: { plugins } });

const comparison = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(comparison.findings);
