import type { Handle, NodeInfo, ReadonlyPod } from '#engine';
import { Cluster, display, Status } from '#engine';

const isCordoned = true;
const disk = 'ssd'; // Empty: any disk
const cpu = '1500m';
const busyDay = false; // It ignores the three lines above.

// Your plugin goes first. A Status rules the node out.
// Try node.labels, node.pods, node.requested or allNodes().
// A busy day's Pods have the label app. Its nodes have
// price, disk and topology.kubernetes.io/zone.
function filter(pod: ReadonlyPod, node: NodeInfo) {
  if (node.labels['disk'] !== 'floppy') return undefined;
  return Status.unschedulable('node(s) had a slow disk');
}

const yours = { name: 'Yours', filter };
let handle: Handle;
export const allNodes = () => handle.nodes();
function create(_args: unknown, given: Handle) {
  handle = given;
  return yours;
}
const plugin = { name: yours.name, defaultArgs: {}, create };
// Listed in both places, a plugin goes before the others.
const first = { enabled: [{ name: 'Yours' }] };
const plugins = { multiPoint: first, filter: first };
const config = { profiles: [{ plugins }] };
const scheduler = { plugins: [{ plugin }], config };

// A busy day runs without your plugin first.
const dayOptions = busyDay ? { nodes: dayNodes() } : {};
const firstRun = busyDay
  ? await runDay(new Cluster(dayOptions))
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
  await cluster.kubectl('label node node-2 disk=ssd');
  await cluster.kubectl('label node node-3 disk=hdd');
  if (isCordoned) await cluster.kubectl('cordon node-1');
  const resources = { requests: { cpu } };
  const container = { image: 'nginx', resources };
  const spec = disk ? { nodeSelector: { disk } } : {};
  await cluster.run('nginx', container, spec);
  await cluster.sleep('50ms');
  display(cluster.scores('nginx'));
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
