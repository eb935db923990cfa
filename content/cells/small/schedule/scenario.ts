import { node } from '../../../../src/compact/driver/manifests.ts';
import { hasLabels, type KubeObject, type Labels } from '../../../../src/compact/objects.ts';
import { roomOn } from '../../../../src/compact/scheduling.ts';
import { play } from '../grading/play.ts';
import type { Choose } from '../grading/random-runs.ts';
import { type Finding, namesOf, ofKind, type Seen } from '../grading/seen.ts';

const podFor = (nodeSelector: Labels, metadata: object): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata,
  spec: { nodeSelector, containers: [{ name: 'db', image: 'postgres' }] },
});

const nodeOf = ({ pods }: Seen, name: string) =>
  pods.find(({ metadata }) => metadata.name === name)?.spec?.nodeName;

/** The nodes that a Pod fits, with the most room first. */
const fitting = (pod: KubeObject, objects: KubeObject[]) =>
  ofKind('Node', objects)
    .filter((each) => hasLabels(each, pod.spec?.nodeSelector))
    .map((each) => ({ name: each.metadata.name, room: roomOn(each, ofKind('Pod', objects)) }))
    .filter(({ room }) => room > 0)
    .sort((a, b) => b.room - a.room);

function brokenRule({ writes, refusals, pods, objects }: Seen): Finding {
  for (const { sender, revision, before, after: pod, objects: earlier } of writes) {
    if (sender !== 'scheduler') continue;
    if (!before || !pod)
      return { revision, words: 'Your scheduler created or deleted a Pod. It may only bind them.' };
    const went = `${pod.metadata.name} went to ${pod.spec?.nodeName}`;
    const nodes = fitting(pod, earlier);
    const [best] = nodes;
    const picked = nodes.find(({ name }) => name === pod.spec?.nodeName);
    if (!picked || !best)
      return {
        revision,
        words: `${went}, where it doesn't fit. A node needs room, and every label in the Pod's nodeSelector.`,
      };
    if (picked.room < best.room)
      return {
        revision,
        words: `${went}, which had room for ${picked.room}, while ${best.name} had room for ${best.room}. Compare the candidates by their room.`,
      };
  }
  if (refusals.some(({ sender }) => sender === 'scheduler'))
    return 'Your scheduler bound a Pod that already had a node. Call api.bind once, for the best node.';
  for (const pod of pods) {
    const [best] = pod.spec?.nodeName ? [] : fitting(pod, objects);
    if (best)
      return `${pod.metadata.name} has no node, although it fits ${best.name}. A Pod only waits if no node fits.`;
  }
  return undefined;
}

function nextCommand(choose: Choose, objects: KubeObject[]): string {
  const pods = namesOf(ofKind('Pod', objects));
  const verb = choose(['create', 'create', 'create', 'create', 'create', 'delete', 'label']);
  if (verb === 'delete' && pods.length > 0) return `kubectl delete pod ${choose(pods)}`;
  if (verb === 'label')
    return `kubectl label node ${choose(namesOf(ofKind('Node', objects)))} --overwrite ${choose(['disk=ssd', 'zone=b'])}`;
  return `kubectl create -f ${choose(['any-node', 'any-node', 'needs-ssd', 'needs-ssd-in-zone-b'])}.yaml`;
}

await play({
  own: 'scheduler',
  outcome: 'each Pod gets **the emptiest node that fits**, or waits for one.',
  files: {
    'node-1.yaml': [node('node-1', 3)],
    'more-nodes.yaml': [node('node-2', 2), node('node-3', 1, { disk: 'ssd' })],
    'db-1.yaml': [podFor({ disk: 'ssd' }, { name: 'db-1' })],
    'db-2.yaml': [podFor({ disk: 'ssd' }, { name: 'db-2' })],
    'nodes.yaml': [
      node('node-1', 2, { disk: 'ssd', zone: 'b' }),
      node('node-2', 3, { disk: 'hdd' }),
      node('node-3', 4, { disk: 'ssd', zone: 'a' }),
    ],
    'any-node.yaml': [podFor({}, { generateName: 'any-' })],
    'needs-ssd.yaml': [podFor({ disk: 'ssd' }, { generateName: 'ssd-' })],
    'needs-ssd-in-zone-b.yaml': [podFor({ disk: 'ssd', zone: 'b' }, { generateName: 'ssd-zone-b-' })],
  },
  random: {
    setup: ['start scheduler', 'kubectl create -f nodes.yaml'],
    next: nextCommand,
    judge: brokenRule,
  },
  setup: ['start scheduler', 'kubectl create -f node-1.yaml'],
  stages: [
    {
      goal: 'binds a Pod',
      commands: () => ['kubectl run nginx --image nginx'],
      judge(seen) {
        if (nodeOf(seen, 'nginx') === 'node-1') return undefined;
        return "nginx isn't on node-1, which has room. Pick a candidate, and pass its node to api.bind.";
      },
    },
    {
      goal: 'picks the node with the most room',
      commands: () => [
        'kubectl run httpd --image httpd',
        'kubectl create -f more-nodes.yaml',
        'kubectl run redis --image redis',
      ],
      judge(seen) {
        const picked = nodeOf(seen, 'redis');
        if (picked === 'node-2') return brokenRule(seen);
        return picked
          ? `redis went to ${picked}, which had room for one Pod. node-2 had room for two.`
          : 'redis has no node, although all three have room.';
      },
    },
    {
      goal: 'follows a nodeSelector',
      commands: () => ['kubectl create -f db-1.yaml'],
      judge(seen) {
        const picked = nodeOf(seen, 'db-1');
        if (picked === 'node-3') return undefined;
        return picked
          ? `db-1 asks for the label disk=ssd, and ${picked} doesn't have it. Filter with hasLabels.`
          : 'db-1 has no node, although node-3 has room and the label disk=ssd. Filter first, and then score the nodes that are left.';
      },
    },
    {
      goal: 'lets a Pod wait if no node fits',
      commands: () => ['kubectl create -f db-2.yaml'],
      judge(seen) {
        const picked = nodeOf(seen, 'db-2');
        if (!picked) return undefined;
        return picked === 'node-3'
          ? 'db-2 went to node-3, which was full. Filter out the nodes without room.'
          : `db-2 asks for the label disk=ssd, and ${picked} doesn't have it. If no node fits, do nothing.`;
      },
    },
  ],
});
