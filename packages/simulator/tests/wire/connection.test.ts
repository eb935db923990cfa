import { expect, test } from 'vitest';
import { Cluster } from '#engine';

test('each kubectl command opens its own connection, while a kubelet reuses one', async () => {
  const cluster = new Cluster();
  await cluster.kubectl('run nginx --image nginx');
  await cluster.kubectl('wait pod/nginx --for=condition=Ready');
  const connectionsOf = (wanted: string) => [
    ...new Set(
      cluster.trace
        .ofKind('request.sent')
        .flatMap(({ actor, data }) => (actor === wanted ? [data.connection] : [])),
    ),
  ];
  const opened = cluster.trace.ofKind('connection.opened').map(({ data }) => data.connection);
  expect(connectionsOf('kubectl')).toEqual(opened);
  expect(opened).toHaveLength(2);
  expect(connectionsOf('kubelet/node-1')).toHaveLength(1);
});
