import { Cluster, display } from '#engine';

const mount = (name: string) => ({
  name,
  mountPath: `/${name}`,
});

const cached: string[] = []; // Images that node-1 has
const automount = true; // The token's volume
const dirs: string[] = []; // More volumes, all empty

const cluster = new Cluster({ images: { 'node-1': cached } });
const nginx = { image: 'nginx', volumeMounts: dirs.map(mount) };
await cluster.run('nginx', nginx, {
  automountServiceAccountToken: automount,
  volumes: dirs.map((name) => ({ name, emptyDir: {} })),
});
await cluster.sleep('2s');

// Each part lasts until the kubelet's next call to containerd.
const parts: Record<string, string> = {
  RunPodSandbox: 'sandbox',
  PullImage: 'image',
  CreateContainer: 'start',
};
const [heard] = cluster.trace.ofKind('kubelet.pod');
const [done] = cluster.trace.ofKind('sync.finished');
const starts = heard ? [{ part: 'volumes', at: heard.at }] : [];
for (const { at, data } of cluster.trace.ofKind('cri.called')) {
  const part = parts[data.method];
  if (part) starts.push({ part, at });
}
const lines = starts.map(({ part, at }, index) => {
  const end = (starts[index + 1] ?? done)?.at ?? cluster.now;
  const millis = Math.round((end - at) / 1000);
  return `${part.padEnd(8)} ${millis} ms`;
});
display(lines.join('\n'));
