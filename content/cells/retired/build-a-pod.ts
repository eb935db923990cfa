import { Cluster, display } from '#engine';

// The picture's controls change these three lines.
const name = 'nginx';
const image = 'nginx';
const flags: string[] = [];

// Start a cluster, and type the command.
const cluster = new Cluster();
const answer = await cluster.kubectl(
  `run ${name} --image ${image} ${flags.join(' ')}`,
);
display(answer.stdout + answer.stderr);

// Show the Pod that kubectl wrote.
const [built] = cluster.trace.ofKind('object.built');
if (built) display(built.data.object);
