import { Cluster, type Container, display } from '#engine';

const cluster = new Cluster({ nodes: 1 });
const app: Partial<Container> = { image: 'busybox' };

const handler = '';
const preStopSeconds = 0;
const graceSeconds = 30;

// A shell's `trap` is its handler for a signal.
const trap = handler && `trap '${handler}' TERM;`;
app.command = ['sh', '-c', `${trap} sleep 1h & wait`];
const exec = { command: ['sleep', `${preStopSeconds}`] };
if (preStopSeconds) app.lifecycle = { preStop: { exec } };
await cluster.run('app', app, {
  terminationGracePeriodSeconds: graceSeconds,
});

await cluster.until({ pod: 'app', phase: 'Running' });
const start = cluster.now;
await cluster.kubectl('delete pod app');
const seconds = Math.round((cluster.now - start) / 1e6);
const exit = cluster.trace
  .ofKind('container.state')
  .findLast(({ data }) => data.container === 'app');
const code = exit?.data.exitCode;
display(`Gone after ${seconds} s, with exit code ${code}.`);
