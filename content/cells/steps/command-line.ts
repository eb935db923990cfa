import { Cluster, display } from '#engine';

const name = 'nginx';
const image = 'nginx';
const flags: string[] = [];

const cluster = new Cluster();
const words = ['run', name, '--image', image, ...flags];
display(await cluster.kubectl(words.join(' ')));

// The Pod that kubectl wrote
const [built] = cluster.trace.ofKind('object.built');
if (built) display(built.data.object);
