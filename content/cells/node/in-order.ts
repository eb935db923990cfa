import { Cluster, display } from '#engine';

const cluster = new Cluster();
const sleeper = (name: string, seconds: string) => ({
  name,
  image: 'busybox',
  command: ['sleep', seconds],
});
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    initContainers: [
      { ...sleeper('proxy', '600'), restartPolicy: 'Always' },
      sleeper('setup', '3'),
    ],
    containers: [{ name: 'nginx', image: 'nginx' }],
  },
});
await cluster.sleep('20s');

const changes = cluster.trace.ofKind('container.state');
for (const { at, data } of changes) {
  const time = (at / 1e6).toFixed(1);
  if (data.state !== 'created')
    display(`${time} s  ${data.container} ${data.state}`);
}
