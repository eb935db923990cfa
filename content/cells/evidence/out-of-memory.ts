import { Cluster, display } from '#engine';

const limits = { memory: '64Mi' };
const script = 'head -c 40m /dev/zero | tail > /dev/null';

const cluster = new Cluster();
await cluster.create({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    containers: [
      { name: 'web', image: 'nginx', resources: { limits } },
    ],
  },
});
await cluster.until({ pod: 'web', phase: 'Running' });
await cluster.kubectl(`exec web -- sh -c '${script}'`);
await cluster.sleep('5s');

// The Pod's cgroup is still there after a container exits.
const files = await cluster.ssh(
  'node-1',
  `cd /sys/fs/cgroup/kubepods/*/pod*
  echo "memory.max     $(cat memory.max)"
  echo "memory.peak    $(cat memory.peak)"
  echo "memory.events  $(grep oom_kill memory.events)"`,
);
display(files.stdout);
const [web] =
  cluster.pod('web')?.status.containerStatuses ?? [];
const end = web?.lastState?.terminated;
if (end) display(`${end.reason}, exit code ${end.exitCode}`);
