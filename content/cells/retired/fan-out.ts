import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
await cluster.until({ pod: 'nginx', phase: 'Running' });
await cluster.sleep('10ms');

const told = new Map<string, string>();
for (const { data } of cluster.trace.ofKind('watch.sent')) {
  const { resourceVersion } = data.object.metadata;
  told.set(`${data.watcher} ${resourceVersion}`, data.type);
}
const watchers = [
  'system:kube-scheduler',
  'system:node:node-1',
  'system:node:node-2',
];
const columns = ['revision', ...watchers];
const rows = cluster.trace
  .ofKind('etcd.put', 'etcd.deleted')
  .filter(({ data }) => data.key.endsWith('/default/nginx'))
  .map(({ data: { revision } }) => [
    String(revision),
    ...watchers.map(
      (each) => told.get(`${each} ${revision}`) ?? '',
    ),
  ]);
display({
  view: () => ({
    kind: 'table',
    columns: columns.map((title) => ({ title })),
    rows: rows.map((row) => row.map((text) => ({ text }))),
  }),
});
