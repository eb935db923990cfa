import { Cluster, display } from '#engine';

const cluster = new Cluster();
const once = { restartPolicy: 'Never' } as const;

const image = 'nginx';
const command: string[] = ['ngnix', '-v'];

await cluster.run('nginx', { image, command }, once);
await cluster.sleep('3s');

// The first two calls are for pause.
const calls = cluster.trace.ofKind('runc.answered');
for (const { data } of calls.slice(2))
  if (/create|start/.test(data.operation))
    display(`runc ${data.operation}: exit ${data.exitCode}`);

const [status] =
  cluster.pod('nginx')?.status.containerStatuses ?? [];
const end = status?.state?.terminated;
if (end)
  display(end.message ?? `Program: exit ${end.exitCode}`);
