import { hasLabels } from '../../../../src/compact/objects.ts';
import { roomOn } from '../../../../src/compact/scheduling.ts';
import type { Scenario } from '../grading/play.ts';
import { type Finding, namesOf, ofKind, type Seen } from '../grading/seen.ts';
import { needsGpu } from './basics.ts';
import { BEFORE_THE_CHALLENGE, isRunning, nameOf, nodeOf, removalsIn } from './pods.ts';

const NODES = ['node-1', 'node-2'];

const run = (number: number): string => `kubectl run nginx-${number} --image nginx`;

function brokenCordon(seen: Seen, cordoned: string[]): Finding {
  const removed = (name: string): string =>
    `Your cluster removed ${name}. A cordon only keeps new Pods off a node.`;
  const [removal] = removalsIn(seen);
  if (removal) return { revision: removal.revision, words: removed(nameOf(removal.pod)) };
  const nodes = namesOf(ofKind('Node', seen.objects));
  const missing = NODES.find((node) => !nodes.includes(node));
  if (missing) return removed(missing);
  for (const { before, after: pod, revision } of seen.writes)
    if (pod && !nodeOf(before) && cordoned.includes(nodeOf(pod)))
      return { revision, words: `${nameOf(pod)} landed on ${nodeOf(pod)}, which is cordoned.` };
  return undefined;
}

function needlessWait({ pods, objects }: Seen, cordoned: string[]): string | undefined {
  const open = ofKind('Node', objects).filter(
    (node) => !cordoned.includes(nameOf(node)) && roomOn(node, pods) > 0,
  );
  for (const pod of pods.filter((each) => !nodeOf(each))) {
    const node = open.find((each) => hasLabels(each, pod.spec?.nodeSelector));
    if (node) return `${nameOf(pod)} still waits, although ${nameOf(node)} isn’t cordoned, and has room.`;
  }
  return undefined;
}

const judge = (seen: Seen, cordoned: string[]): Finding =>
  brokenCordon(seen, cordoned) ?? needlessWait(seen, cordoned);

export function cordon(): Scenario {
  let cordoned = '';
  return {
    nodes: NODES,
    files: { 'needs-gpu.yaml': [needsGpu] },
    outcome: '**a cordoned node keeps its Pods, and gets no new ones**.',
    stages: [
      {
        goal: 'runs nginx',
        commands: () => [run(1)],
        judge({ pods }) {
          cordoned = nodeOf(pods.find((pod) => nameOf(pod) === 'nginx-1' && isRunning(pod)));
          return cordoned ? undefined : `nginx-1 isn’t Running. ${BEFORE_THE_CHALLENGE}`;
        },
      },
      {
        goal: 'sends new Pods to the other node',
        // That's one Pod more than the other node has room for, so no score can avoid the cordoned one.
        commands: () => [`kubectl cordon ${cordoned}`, ...[2, 3, 4, 5].map(run)],
        judge: (seen) => judge(seen, [cordoned]),
      },
      {
        goal: 'uses the node again once it’s uncordoned',
        commands: () => [`kubectl uncordon ${cordoned}`],
        judge: (seen) => judge(seen, []),
      },
      {
        goal: 'still follows a nodeSelector',
        commands: () => ['kubectl delete pod nginx-1 nginx-2', 'kubectl apply -f needs-gpu.yaml'],
        judge: (seen) => judge(seen, []),
      },
      {
        goal: 'lets a Pod wait if all nodes are cordoned',
        commands: () => [
          ...NODES.map((node) => `kubectl cordon ${node}`),
          run(6),
          `kubectl label node ${cordoned} gpu=yes`,
        ],
        judge: (seen) => judge(seen, NODES),
      },
      {
        goal: 'gives the waiting Pods a node that fits',
        commands: () => [`kubectl uncordon ${cordoned}`],
        judge: (seen) =>
          judge(
            seen,
            NODES.filter((node) => node !== cordoned),
          ),
      },
    ],
  };
}
