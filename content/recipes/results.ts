/** Tries a recipe on a cluster, and prints its result. */
import { Cluster, type ClusterOptions, display, type NodeOptions } from '#engine';

type Scheduler = NonNullable<ClusterOptions['scheduler']>;

/** Places three Pods, without the plugin and with it. */
export async function showPlacements(scheduler: Scheduler, nodes: NodeOptions[]): Promise<void> {
  const clusters = [new Cluster({ nodes }), new Cluster({ nodes, scheduler })];
  const rows = [['POD', 'BY DEFAULT', 'WITH PLUGIN']];
  for (const name of ['web-1', 'web-2', 'web-3']) {
    const row = [name];
    for (const cluster of clusters) row.push(await place(cluster, name));
    rows.push(row);
  }
  for (const row of rows)
    display(
      row
        .map((cell) => cell.padEnd(12))
        .join('')
        .trimEnd(),
    );
}

async function place(cluster: Cluster, name: string): Promise<string> {
  const resources = { requests: { cpu: '1' } };
  await cluster.create({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app: 'web' } },
    spec: { containers: [{ name, image: 'nginx', resources }] },
  });
  await cluster.until({ pod: name, settled: true });
  return cluster.pod(name)?.spec.nodeName ?? 'no node';
}

/** Prints each command with its output. */
export async function showCommands(
  admission: NonNullable<ClusterOptions['admission']>,
  commands: string[],
): Promise<void> {
  const cluster = new Cluster({ admission });
  for (const command of commands) {
    const { stdout, stderr } = await cluster.kubectl(command);
    display(`$ kubectl ${command}\n${stdout}${stderr}`.trimEnd());
  }
}
