import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import {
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

async function onePod() {
  await cluster.kubectl('label node node-2 disk=ssd');
  await cluster.kubectl('label node node-3 disk=hdd');
  await cluster.kubectl('apply -f pod.yaml');
  await cluster.sleep('100ms'); // The scheduler is done.
  if (!cluster.pod('nginx')) return;
  const { nodes, winner, why } = cluster.scores('nginx');
  for (const { node, refusal } of nodes)
    display(`${node}: ${refusal ? refusal.reasons : 'passes'}`);
  if (!winner) display(why);
}

// What else a busy day counts: { name: (nodes) => number }
const figures = {};

async function busyDay() {
  const comparison = await compareSchedulers({
    cluster: readFile('cluster.yaml'),
    scheduler: { plugins, config: readFile('scheduler.yaml') },
    figures,
  });
  display(comparison.findings);
}

// The scheduler calls create once, or once for each day.
let handle: Handle;
const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return { name: 'Yours', filter };
}
const plugin = { name: 'Yours', defaultArgs: {}, create };
const plugins = [{ plugin }];
const cluster = new Cluster({ scheduler: { plugins } });

await onePod();
