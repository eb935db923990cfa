import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const isCached = false;
const automount = true;
const configMap: string = 'none'; // Or 'listed', or 'mounted'.

const nodeName = ''; // Empty: the scheduler picks a node.
const stopAfter = '2s';

// There's no ConfigMap with this name.
const volume = { name: 'pages', configMap: { name: 'pages' } };
const mount = { name: 'pages', mountPath: '/pages' };
const volumes = configMap === 'none' ? [] : [volume];
const volumeMounts = configMap === 'mounted' ? [mount] : [];
const nginx = { name: 'nginx', image: 'nginx', volumeMounts };

const images = { 'node-1': isCached ? ['nginx'] : [] };
const cluster = new Cluster({ images });
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: {
    nodeName,
    automountServiceAccountToken: automount,
    volumes,
    containers: [nginx],
  },
});
await cluster.sleep(stopAfter);

const [heard] = cluster.trace.ofKind('kubelet.pod');
console.log(`${heard?.actor ?? 'No kubelet'} heard of nginx.`);
const { status } = cluster.pod('nginx') ?? {};
display(status?.containerStatuses?.[0]?.state ?? status?.phase);
