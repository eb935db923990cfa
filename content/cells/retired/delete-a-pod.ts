import { Cluster, display } from '#engine';

// Settings. The picture's controls change the first three.
const handler: string = '';
const preStopSeconds = 0;
const graceSeconds = 30;
const finalizer: boolean = false;

// A shell's `trap` says what to do when a signal arrives.
const trap = handler && `trap '${handler}' TERM; `;
const hook = ['sleep', String(preStopSeconds)];
const preStop = { exec: { command: hook } };
const app = {
  name: 'app',
  image: 'busybox',
  command: ['sh', '-c', `${trap}sleep 1h & wait`],
  ...(preStopSeconds > 0 && { lifecycle: { preStop } }),
};
const finalizers = finalizer ? ['example.com/backup'] : [];

const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'app', finalizers },
  spec: {
    containers: [app],
    terminationGracePeriodSeconds: graceSeconds,
  },
});
await cluster.until({ pod: 'app', phase: 'Running' });

await cluster.kubectl('delete pod app --wait=false');
const { stdout } = await cluster.kubectl(
  'get pods --watch --output-watch-events',
  { interruptAfter: '55s' },
);
display(stdout);
