/** Tests the answers for `kubectl describe` output, which shows some causes but omits affinity rules. */
import { expect, test } from 'vitest';
import { Analysis } from '../../../src/explain/why/analysis.ts';
import { formatAnswer } from '../../../src/explain/why/answer-text.ts';
import { ClusterExport } from '../../../src/explain/why/cluster-export.ts';
import { DescribeOutputParser } from '../../../src/explain/why/described/described-objects.ts';

interface DescriptionParts {
  readonly head: string;
  readonly container?: string;
  readonly conditions?: string;
  readonly event?: string;
}

const podDescription = ({ head, container = '', conditions, event }: DescriptionParts): string => `Name:  web
Namespace:  shop
${head}
Containers:
  app:
    Image:  nginx
    Requests:
      cpu:  1500m
${container}
${conditions ? `Conditions:\n  Type  Status\n  ${conditions}` : ''}
Tolerations:  <none>
${event ? `Events:\n  Type  Reason  Age  From  Message\n  ----  ------  ----  ----  -------\n  Warning  ${event}` : 'Events:  <none>'}
`;

const node = (name: string, cpu: string): string => `Name:  ${name}
Roles:  <none>
Allocatable:
  cpu:  ${cpu}
  memory:  4Gi
  pods:  110
Non-terminated Pods:  (0 in total)
`;

/** Parses `kubectl describe` output, and returns the answer for its only stuck Pod as one line of text. */
async function answerFor(...texts: string[]): Promise<string> {
  const cluster = new ClusterExport();
  const reader = new DescribeOutputParser(cluster);
  for (const line of texts.join('\n').split('\n')) reader.line(line);
  reader.end();
  const analysis = new Analysis(cluster);
  const [pod, ...others] = analysis.listWaitingPods();
  expect(others).toEqual([]);
  return pod ? formatAnswer(await analysis.explain(pod), undefined).replace(/\s+/g, ' ') : 'no answer';
}

const state = (lines: string, ready: string, restarts: number): string =>
  `    ${lines.replaceAll('\n', '\n    ')}\n    Ready:  ${ready}\n    Restart Count:  ${restarts}`;

test.for<[string, DescriptionParts, string]>([
  [
    'evicted',
    { head: 'Node:  a\nStatus:  Failed\nReason:  Evicted\nMessage:  The node was low on resource: memory.' },
    'evicted it, because the node was low on memory',
  ],
  [
    'failed',
    {
      head: 'Node:  a\nStatus:  Failed',
      container: state('State:  Terminated\n  Reason:  OOMKilled\n  Exit Code:  137', 'False', 0),
    },
    'Raise limits.memory',
  ],
  [
    'ready between restarts',
    {
      head: 'Node:  a\nStatus:  Running',
      container: state(
        'State:  Running\nLast State:  Terminated\n  Reason:  OOMKilled\n  Exit Code:  137',
        'True',
        7,
      ),
    },
    'restarted 7 times. Last time, it ran out of memory',
  ],
  ['terminating', { head: 'Node:  a\nStatus:  Terminating (lasts 3h)' }, 'finalizers'],
  [
    'waiting for a readiness gate',
    {
      head: 'Node:  a\nStatus:  Running',
      container: `${state('State:  Running', 'True', 0)}\nReadiness Gates:\n  Type  Status\n  example.com/lb  <none>`,
      conditions: 'Ready  False',
    },
    'the condition example.com/lb',
  ],
  ['unseen', { head: 'Node:  <none>\nStatus:  Pending' }, 'No scheduler seems to have looked at web'],
])('the answer explains a Pod that is %s', async ([, parts, expectedText]) => {
  expect(await answerFor(podDescription(parts))).toContain(expectedText);
});

test.for([
  ['DaemonSet/agent', "1 Insufficient cpu, 1 node(s) didn't satisfy plugin(s) [NodeAffinity]"],
  ['ReplicaSet/web', "1 Insufficient cpu, 1 node(s) didn't match pod anti-affinity rules"],
])(
  'a Pod of %s gets no suggested node if `kubectl describe` omits one of its rules',
  async ([owner, reasons]) => {
    const pod = podDescription({
      head: `Node:  <none>\nStatus:  Pending\nControlled By:  ${owner}`,
      conditions: 'PodScheduled  False',
      event: `FailedScheduling  2m  default-scheduler  0/2 nodes are available: ${reasons}.`,
    });
    const answer = await answerFor(pod, node('a', '1'), node('b', '1400m'));
    expect(answer).toContain("1 node doesn't have enough CPU");
    expect(answer).not.toContain('runs on');
  },
);
