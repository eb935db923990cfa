import type { ControllerApi, ReplicaSet } from '#engine';
import {
  Cluster,
  type Controller,
  display,
  labelSelector,
} from '#engine';

async function reconcile(set: ReplicaSet, api: ControllerApi) {
  const wanted = set.spec?.replicas ?? 1;
  const selector = labelSelector(set.spec?.selector);

  // Count the Pods that match, unless they're terminating.
  const pods = api
    .list('Pod')
    .filter((pod) => selector.matches(pod.metadata.labels))
    .filter((pod) => !pod.metadata.deletionTimestamp);

  // Create the ones that are missing.
  for (let count = pods.length; count < wanted; count++)
    await api.create(newPod(set), { owner: set });
}

// Copy the template. The API server completes the name.
function newPod(set: ReplicaSet) {
  const template = set.spec?.template;
  const generateName = `${set.metadata.name}-`;
  const metadata = { ...template?.metadata, generateName };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    ...template,
    metadata,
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
const stopped = [builtIn];
await cluster.setFaults(stopped);

const { stdout } = await cluster.kubectl('get pods -o name');
const [first, second] = stdout.split('\n');
await cluster.kubectl(`delete ${first}`);
await cluster.kubectl(`get ${second}`);
await cluster.sleep('2s');
display(await cluster.kubectl('get pods -L app'));
