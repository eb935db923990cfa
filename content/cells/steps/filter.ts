import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import {
  type AnyPlugin,
  Cluster,
  display,
  podRequests,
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

// Each scheduler calls create when it starts.
let handle: Handle;
const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return plugin;
}
const factory = { name: plugin.name, defaultArgs: {}, create };
const plugins = [{ plugin: factory }];
const cluster = new Cluster({ scheduler: { plugins } });

await cluster.kubectl('label node node-2 disk=ssd');
await cluster.kubectl('label node node-3 disk=hdd');
await cluster.kubectl('apply -f pod.yaml');
await cluster.sleep('100ms'); // The scheduler is done.
if (cluster.pod('nginx')) {
  const { nodes, winner, why } = cluster.scores('nginx');
  for (const { node, refusal } of nodes)
    display(`${node}: ${refusal ? refusal.reasons : 'passes'}`);
  if (!winner) display(why);
}
