import type { ControllerApi, ReplicaSet } from '#engine';
import { Cluster, type Controller, display } from '#engine';

async function reconcile(set: ReplicaSet, api: ControllerApi) {
  const pods = api.list('Pod').filter(({ metadata }) => {
    const { labels, deletionTimestamp } = metadata;
    return labels?.app === 'web' && !deletionTimestamp;
  });

  const { template, replicas: wanted = 1 } = set.spec ?? {};
  const generateName = `${set.metadata.name}-`;
  const metadata = { ...template?.metadata, generateName };
  const pod = { apiVersion: 'v1', kind: 'Pod', ...template };

  for (let count = pods.length; count < wanted; count++)
    await api.create({ ...pod, metadata }, { owner: set });
}

const controller: Controller<ReplicaSet> = {
  name: 'yours',
  watch: 'ReplicaSet',
  owns: ['Pod'],
  reconcile,
};
const cluster = new Cluster({
  nodes: 1,
  controllers: [controller],
});

// A fault stops a controller. The built-in one goes first.
const yours = { component: 'controller/yours' };
const builtIn = { component: 'kube-controller-manager' };
await cluster.setFaults([yours]);
await cluster.kubectl(
  'create deployment web --image nginx --replicas 2',
);
await cluster.sleep('3s');

// From here on, only one of the two controllers runs.
const stopped = [builtIn];
await cluster.setFaults(stopped);

const { stdout } = await cluster.kubectl('get pods -o name');
const [first, second] = stdout.split('\n');
await cluster.kubectl(`delete ${first}`);
await cluster.kubectl(`get ${second}`);
await cluster.sleep('2s');
display(await cluster.kubectl('get pods -L app'));
