import type { Scenario } from '../driver/play.ts';
import type { Seen } from '../driver/seen.ts';
import type { KubeObject } from '../objects.ts';
import { BEFORE_THE_CHALLENGE, isRunning, nameOf, nodeOf, removedIn } from './pods.ts';

const run = (number: number): string => `kubectl run nginx-${number} --image nginx`;

const boundIn = ({ writes }: Seen): KubeObject[] =>
  writes.flatMap(({ before, after }) => (after && nodeOf(after) && !nodeOf(before) ? [after] : []));

export function cordon(): Scenario {
  let cordoned = '';
  return {
    nodes: ['node-1', 'node-2'],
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
          const [removed] = removedIn(seen);
          if (removed)
            return `Your cluster removed ${nameOf(removed)}. A cordon only keeps new Pods off a node.`;
          const bound = boundIn(seen);
          const stray = bound.find((pod) => nodeOf(pod) === cordoned);
          if (stray)
            return `${nameOf(stray)} landed on ${cordoned}, which is cordoned. If no other node has room, a Pod should wait.`;
          return bound.length > 0
            ? undefined
            : 'No new Pod got a node. The node that isn’t cordoned has room.';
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
    ],
  };
}
