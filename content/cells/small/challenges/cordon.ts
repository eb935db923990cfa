import type { Scenario } from '../driver/play.ts';
import type { Seen } from '../driver/seen.ts';
import type { KubeObject } from '../objects.ts';
import { misplaced, needsGpu } from './basics.ts';
import { BEFORE_THE_CHALLENGE, isRunning, nameOf, nodeOf, removedIn } from './pods.ts';

const NODES = ['node-1', 'node-2'];

const run = (number: number): string => `kubectl run nginx-${number} --image nginx`;

const boundIn = ({ writes }: Seen): KubeObject[] =>
  writes.flatMap(({ before, after }) => (after && nodeOf(after) && !nodeOf(before) ? [after] : []));

function brokenCordon(seen: Seen, cordoned: string[]): string | undefined {
  const [removed] = removedIn(seen);
  if (removed) return `Your cluster removed ${nameOf(removed)}. A cordon only keeps new Pods off a node.`;
  const stray = boundIn(seen).find((pod) => cordoned.includes(nodeOf(pod)));
  return (
    stray &&
    `${nameOf(stray)} landed on ${nodeOf(stray)}, which is cordoned. If no other node has room, a Pod should wait.`
  );
}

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
        judge(seen) {
          const idle = 'No new Pod got a node. The node that isn’t cordoned has room.';
          return brokenCordon(seen, [cordoned]) ?? (boundIn(seen).length > 0 ? undefined : idle);
        },
      },
      {
        goal: 'uses the node again once it’s uncordoned',
        commands: () => [`kubectl uncordon ${cordoned}`],
        judge(seen) {
          const bound = boundIn(seen);
          const late = bound.find((pod) => nodeOf(pod) !== cordoned);
          if (late)
            return `${nameOf(late)} waited for the uncordon, although ${nodeOf(late)} had room. Rule out cordoned nodes before you pick the best one.`;
          return bound.length > 0
            ? undefined
            : `A Pod still waits, although ${cordoned} is uncordoned and has room.`;
        },
      },
      {
        goal: 'still follows a nodeSelector',
        commands: () => ['kubectl delete pod nginx-1 nginx-2', 'kubectl apply -f needs-gpu.yaml'],
        judge: misplaced,
      },
      {
        goal: 'lets a Pod wait if all nodes are cordoned',
        commands: () => [...NODES.map((node) => `kubectl cordon ${node}`), run(6)],
        judge: (seen) => brokenCordon(seen, NODES),
      },
    ],
  };
}
