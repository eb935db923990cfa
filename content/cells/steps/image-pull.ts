import { Cluster, display } from '#engine';

const image = 'nginx';
const onNode: string[] = []; // Cached

const images = { 'node-1': onNode };
const cluster = new Cluster({ images });
await cluster.run('nginx', { image });
await cluster.sleep('2s');

const pulls = await cluster.pulls(image);
display(`Full name: ${pulls.image}`);
display(`Requests: ${pulls.requests.length}`);
display(await cluster.kubectl('get pods'));
