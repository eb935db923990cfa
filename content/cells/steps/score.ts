import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import { Cluster, display } from '#engine';

const taintWeight = 3;
const yourWeight = 1;
const favorite = 'none';
const busyDay = false;

// Your plugin gives each node from 0 to 100 points.
// Try node.labels, node.pods, node.requested or allNodes().
// A busy day's Pods have the label app. Its nodes have
// price, disk and topology.kubernetes.io/zone.
function score(pod: ReadonlyPod, node: NodeInfo) {
  if (node.name === favorite) return 100;
  return 0;
}

const yours = { name: 'Yours', score };
let handle: Handle;
export const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return yours;
}
const plugin = { name: yours.name, defaultArgs: {}, create };
const roomWeight = 1;
const enabled = [
  { name: 'TaintToleration', weight: taintWeight },
  { name: 'NodeResourcesFit', weight: roomWeight },
];
const profiles = [{ plugins: { score: { enabled } } }];
const config = { profiles };
const plugins = [{ plugin, weight: yourWeight }];
const scheduler = { plugins, config };

// A busy day runs without your plugin first.
const dayOptions = busyDay ? { nodes: dayNodes() } : {};
const firstRun = busyDay
  ? await runDay(
      new Cluster({ ...dayOptions, scheduler: { config } }),
    )
  : undefined;
const cluster = new Cluster({ ...dayOptions, scheduler });
if (busyDay) {
  await runDay(cluster, firstRun);
  for (const { name, cpu, labels } of dayNodes()) {
    const pairs = Object.entries(labels).map((each) =>
      each.join('='),
    );
    console.log(name, `${cpu} CPUs`, pairs.join());
  }
} else {
  await cluster.kubectl('run nginx --image nginx');
  await cluster.sleep('50ms');
  const { winner, why } = cluster.scores('nginx');
  if (winner)
    await cluster.until({ pod: 'nginx', phase: 'Running' });
  display(why);
}

function dayNodes() {
  return [
    { cpus: 8, zone: 'zone-a', disk: 'ssd', price: '9' },
    { cpus: 2, zone: 'zone-a', disk: 'hdd', price: '1' },
    { cpus: 6, zone: 'zone-b', disk: 'hdd', price: '3' },
    { cpus: 4, zone: 'zone-b', disk: 'ssd', price: '5' },
    { cpus: 8, zone: 'zone-c', disk: 'hdd', price: '4' },
    { cpus: 4, zone: 'zone-c', disk: 'ssd', price: '6' },
  ].map(({ cpus, zone, ...labels }, index) => ({
    name: `node-${index + 1}`,
    labels: { ...labels, 'topology.kubernetes.io/zone': zone },
    cpu: `${cpus}`,
    memory: `${4 * cpus}Gi`,
  }));
}

async function runDay(cluster: Cluster, before?: Cluster) {
  const apps = `api web db web api web api web web api web db
    web web web db ml web web api api web web ml`.split(/\s+/);
  for (const [index, app] of apps.entries()) {
    const name = `${app}-${index + 1}`;
    // The picture draws the first run from this annotation.
    const node = before?.pod(name)?.spec.nodeName ?? '';
    const annotations = { 'without-your-plugin': node };
    const cpus = { web: 0.5, api: 1, db: 1.5, ml: 4 }[app] ?? 1;
    const requests = {
      cpu: `${cpus}`,
      memory: `${4 * cpus}Gi`,
    };
    const containers = [
      { name: app, image: 'nginx', resources: { requests } },
    ];
    await cluster.create({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, labels: { app }, annotations },
      spec: { containers },
    });
  }
  await cluster.sleep('20ms');
  return cluster;
}
