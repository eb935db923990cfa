import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });

const titles = ['revision', 'version', 'bytes', 'lease', 'key'];
const columns = titles.map((title) => ({ title }));
const rows: { text: string }[][] = [];
for (const { data } of cluster.trace.ofKind('etcd.put')) {
  const { key, revision, version, lease = '' } = data;
  const { bytes } = await cluster.stored(key, { revision });
  const row = [revision, version, bytes.length, lease, key];
  rows.push(row.map((value) => ({ text: String(value) })));
}
display({ view: () => ({ kind: 'table', columns, rows }) });
