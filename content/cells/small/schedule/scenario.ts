import { node } from '../driver/manifests.ts';
import { play, type Seen } from '../driver/play.ts';

const needsSsd = (name: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name },
  spec: {
    nodeSelector: { disk: 'ssd' },
    containers: [{ name, image: 'postgres' }],
  },
});

const nodeOf = ({ pods }: Seen, name: string) =>
  pods.find(({ metadata }) => metadata.name === name)?.spec?.nodeName;

await play({
  own: 'scheduler',
  outcome: 'each Pod gets **the emptiest node that fits**, or waits for one.',
  files: {
    'node-1.yaml': [node('node-1', 2)],
    'more-nodes.yaml': [node('node-2', 3), node('node-3', 1, { disk: 'ssd' })],
    'db-1.yaml': [needsSsd('db-1')],
    'db-2.yaml': [needsSsd('db-2')],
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
      commands: () => ['kubectl create -f more-nodes.yaml', 'kubectl run redis --image redis'],
      judge(seen) {
        const picked = nodeOf(seen, 'redis');
        if (picked === 'node-2') return undefined;
        return picked
          ? `redis went to ${picked}, which had room for one Pod. node-2 had room for three.`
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
