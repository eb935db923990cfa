import type { ControllerApi, ReplicaSet } from '#engine';
import { Cluster, type Controller, display } from '#engine';

async function reconcile(set: ReplicaSet, api: ControllerApi) {
  const pods = api.list('Pod').filter(({ metadata }) => {
    const { labels, deletionTimestamp } = metadata;
    return labels?.app === 'web' && !deletionTimestamp;
  });
  const wanted = set.spec?.replicas ?? 1;
  for (let count = pods.length; count < wanted; count++)
    await api.create(podFor(set), { owner: set });
}

const firstPod = 'delete'; // What you do to each Pod:
const secondPod = 'keep'; // keep, delete or relabel
const isPaused = false; // No controller runs meanwhile
const isYours = true; // Or the built-in controller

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

function commandFor(action: string, pod: string) {
  const commands: Record<string, string> = {
    keep: `get ${pod}`,
    delete: `delete ${pod}`,
    relabel: `label ${pod} app=debug --overwrite`,
  };
  // Any kubectl command works, too: 'delete POD --force'.
  return commands[action] ?? action.replace('POD', pod);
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
await cluster.kubectl(commandFor(firstPod, first));
await cluster.kubectl(commandFor(secondPod, second));
await cluster.setFaults([other]);
await cluster.sleep('2s');
display(await cluster.kubectl('get pods -L app'));
