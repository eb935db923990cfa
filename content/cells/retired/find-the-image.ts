import { Cluster, display } from '#engine';

// The picture's controls change these two lines.
const image = 'nginx';
const onNode: string[] = [];

const cluster = new Cluster({ images: { 'node-1': onNode } });
await cluster.kubectl(`run nginx --image ${image}`);
await cluster.sleep('2s');

display(await cluster.pulls(image));
display((await cluster.kubectl('get pods')).stdout);
