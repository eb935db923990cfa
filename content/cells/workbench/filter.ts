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

// Your plugin returns a Status to rule a node out.
// Try node.pods, node.requested or podRequests(pod).
function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (node.labels['disk'] === 'broken')
    return Status.unschedulable('node(s) had a bad disk');
  return undefined;
}

// Add other functions to this object, such as preFilter.
const plugin: AnyPlugin = { name: 'Yours', filter };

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
const plugins = [{ plugin: factory }];

// kubectl talks to this cluster. Each day has its own.
const cluster = new Cluster({ scheduler: { plugins } });

const comparison = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(comparison.findings);
