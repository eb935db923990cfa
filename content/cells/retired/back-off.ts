import { Cluster, display } from '#engine';

const cluster = new Cluster();
await cluster.kubectl('run nope --image nginx:no-such-tag');
const { stdout } = await cluster.kubectl('get pods -w', {
  interruptAfter: '6m',
});
display(stdout);

const refusals = cluster.trace
  .ofKind('registry.answered')
  .filter(({ data }) => data.status === 404);
const seconds = refusals.map(({ at }) => Math.round(at / 1e6));
const times = seconds.join(', ');
display(
  times
    ? `The node tried to pull the image at ${times} seconds.`
    : 'The node never tried to pull the image.',
);
