// The connections of headline.ts, for the byte viewer.
import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nginx --image nginx');
const first = await cluster.wire();
await cluster.until({ pod: 'nginx', phase: 'Running' });
await cluster.kubectl('get pods -o wide');
display([first, await cluster.wire()]);
