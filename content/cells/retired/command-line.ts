import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const image = 'nginx';
const command: string[] = [];
const args: string[] = [];

const container = { name: 'nginx', image, command, args };
const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'nginx' },
  spec: { containers: [container] },
});
await cluster.sleep('5s');

const { process } = await cluster.containerSpec('nginx');
display(`config.json says: ${process.args.join(' ')}`);
