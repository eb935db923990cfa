import { Cluster } from '#engine';

const securityContext = {};
const commands = [
  'touch /hello',
  'chown 1000 /tmp',
  'ping -c 1 localhost',
  'unshare --user true',
  'hostname other',
];

const args = ['sleep', 'infinity'];
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'box' },
  spec: {
    containers: [
      { name: 'box', image: 'busybox', args, securityContext },
    ],
  },
});
await cluster.until({ pod: 'box', phase: 'Running' });
for (const command of commands) {
  const { stderr } = await cluster.kubectl(
    `exec box -- ${command}`,
  );
  console.log(`$ ${command}`);
  console.log(stderr.split('\n')[0] || '(works)');
}
