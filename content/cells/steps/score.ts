import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import {
  type AnyPlugin,
  Cluster,
  display,
  podRequests,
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
const taint = { name: 'TaintToleration', weight: 3 };

// Each scheduler calls create when it starts.
let handle: Handle;
const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return plugin;
}
const factory = { name: plugin.name, defaultArgs: {}, create };
const plugins = [{ plugin: factory, weight: yours.weight }];

const room = { name: 'NodeResourcesFit', weight: 1 };
const enabled = [taint, room];
const config = {
  profiles: [{ plugins: { score: { enabled } } }],
};
const cluster = new Cluster({ scheduler: { plugins, config } });

await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', settled: true });
if (cluster.pod('nginx')) display(cluster.scores('nginx').why);
