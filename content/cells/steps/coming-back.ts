import type { ControllerApi, ReplicaSet } from '#engine';
import { Cluster, type Controller, display } from '#engine';

const left = 'delete POD';
const right = 'get POD';
const isPaused = false;
const isYours = true; // Or the built-in controller

async function reconcile(set: ReplicaSet, api: ControllerApi) {
  const pods = api.list('Pod').filter(({ metadata }) => {
    const { labels, deletionTimestamp } = metadata;
    return labels?.app === 'web' && !deletionTimestamp;
  });
  const wanted = set.spec?.replicas ?? 1;
  for (let count = pods.length; count < wanted; count++)
    await api.create(podFor(set), { owner: set });
}

function podFor(set: ReplicaSet) {
  const { metadata, spec } = set.spec?.template ?? {};
  const generateName = `${set.metadata.name}-`;
  const type = { apiVersion: 'v1', kind: 'Pod' };
  return {
    ...type,
    metadata: { ...metadata, generateName },
    spec,
  };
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
const other = isYours ? builtIn : yours;
await cluster.setFaults([other]);
const { stdout } = await cluster.kubectl('get pods -o name');
const [first = '', second = ''] = stdout.split('\n');
if (isPaused) await cluster.setFaults([yours, builtIn]);
await cluster.kubectl(left.replace('POD', first));
await cluster.kubectl(right.replace('POD', second));
await cluster.setFaults([other]);
await cluster.sleep('2s');
display(await cluster.kubectl('get pods -L app'));
