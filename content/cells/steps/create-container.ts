import { Cluster, display } from '#engine';

const cluster = new Cluster();

const image = 'nginx';
const command: string[] = [];
const args: string[] = ['nginx', '-v'];

await cluster.run('nginx', { image, command, args });
await cluster.sleep('3s');

// What containerd wrote down
const config = await cluster.containerSpec('nginx');
display(config.process.args.join(' '));
