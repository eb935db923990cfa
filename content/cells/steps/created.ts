import { Cluster, display } from '#engine';

const image = 'nginx';
const nodeName = ''; // Empty: the scheduler picks one.
const stopped: string[] = [];

const cluster = new Cluster();
for (const name of stopped) await cluster.stop(name);
const spec = nodeName ? { nodeName } : {};
display(await cluster.run('nginx', { image }, spec));

await cluster.sleep('3s');
display('3 seconds later:', await cluster.kubectl('get pods'));
