/**
 * Tests that `why` reads kubectl output that was mangled by copying and pasting. The messages use the real
 * wording of the scheduler, the kubelet and Karpenter.
 */
import { describe, expect, test } from 'vitest';
import { Analysis } from '../../../src/explain/why/analysis.ts';
import { formatAnswer } from '../../../src/explain/why/answer-text.ts';
import { readExport, yamlOf } from './objects.ts';

async function answerFor(text: string) {
  const analysis = new Analysis(await readExport(text));
  return analysis.explain(analysis.listWaitingPods()[0] ?? { name: '', namespace: '' });
}
const rowsFor = async (text: string) =>
  (await answerFor(text)).rows?.map(({ count, text }) => `${count} ${text}`);

const MESSAGE =
  "0/3 nodes are available: 1 node(s) didn't match Pod's node affinity/selector, 2 Insufficient cpu, 2 Insufficient memory. preemption: 0/3 nodes are available: 3 No preemption victims found for incoming pod.";
const ROWS = [
  "1 doesn't match the Pod's node selector or node affinity",
  "2 don't have enough CPU",
  "2 don't have enough memory",
];
const table = (...rows: string[]): string =>
  `Events:\n  Type     Reason            Age   From               Message\n  ----     ------            ----  ----               -------\n${rows.map((row) => `  ${row}\n`).join('')}`;
const failed = (message: string): string => `Warning  FailedScheduling  47s   default-scheduler  ${message}`;
const POD = `Name:             web
Namespace:        shop
Priority:         1000
Node:             <none>
Status:           Pending
Containers:
  web:
    Image:      nginx
    Requests:
      cpu:      1500m
    Mounts:
      /var/run/secrets/kubernetes.io/serviceaccount from kube-api-access-ff8lz (ro)
Conditions:
  Type           Status
  PodScheduled   False
Tolerations:                 node.kubernetes.io/not-ready:NoExecute op=Exists for 300s
`;
const NODE = `Name:               node-1
Roles:              <none>
Allocatable:
  cpu:                2
  memory:             3943056Ki
  pods:               110
Non-terminated Pods:          (1 in total)
  Namespace     Name          CPU Requests  CPU Limits  Memory Requests  Memory Limits  Age
  ---------     ----          ------------  ----------  ---------------  -------------  ---
  kube-system   agent-x7k2p   1 (50%)       0 (0%)      128Mi (3%)       0 (0%)         3d
`;
const hardWrap = (text: string, width: number): string =>
  text.replace(new RegExp(`.{${width}}(?=.)`, 'g'), '$&\n');

describe.each([
  ['a description', POD + table(failed(MESSAGE))],
  ['events', table(failed(MESSAGE))],
  [
    'a list of events',
    `LAST SEEN   TYPE      REASON             OBJECT    MESSAGE\n47s         Warning   FailedScheduling   pod/web   ${MESSAGE}\n`,
  ],
  ['a message', `${MESSAGE}\n`],
])('%s', (_name, text) => {
  test.each(
    Object.entries({
      quoted: text.replace(/^/gm, '> '),
      'with no-break spaces and curly quotes': text.replaceAll(' ', '\u00a0').replaceAll("'", '’'),
      'indented, between sentences': `My Pod is stuck:\n\n${text.replace(/^/gm, '    ')}\nAny ideas?`,
      'between prompts': `[root@box ~]# sudo kubectl describe pod web\n${text}[root@box ~]# `,
      'with its spaces collapsed': text.replace(/^ +/gm, '').replace(/ +/g, ' '),
      'with tabs': text.replace(/ {2,}/g, '\t'),
      'in a frame': text.replace(/^.+$/gm, '│ $& │'),
    }),
  )('gives the same scheduling reasons when pasted %s', async (_how, pasted) =>
    expect(await rowsFor(pasted)).toEqual(ROWS),
  );

  test('gives the same scheduling reasons when wrapped at any column, or between words', async () => {
    for (let width = 72; width < 180; width++) {
      const hard = hardWrap(text, width);
      const soft = text.replace(new RegExp(`^(?=.{${width + 1}}).*`, 'gm'), (line) =>
        line.replace(new RegExp(`(.{1,${width}})(?: |$)`, 'g'), '$1\n').trimEnd(),
      );
      for (const pasted of [hard, hard.replace(/ +$/gm, ''), soft])
        expect(await rowsFor(pasted), pasted).toEqual(ROWS);
    }
  });
});

test.each([
  [`It says "0/2 nodes are available: 2 Insufficient cpu" and stops`, ["2 don't have enough CPU"]],
  [
    failed(
      'No nodes are available that match all of the following predicates:: Insufficient pods (3), PodToleratesNodeTaints (1).',
    ),
    ["1 has a taint that the Pod doesn't tolerate", '3 have reached the maximum number of Pods'],
  ],
  [
    failed("0/2 nodes are available: 2 node(s) didn't match pod affinity/anti-affinity."),
    ['2 are ruled out by Pod affinity or anti-affinity'],
  ],
])('the reasons are read from: %s', async (text, rows) => expect(await rowsFor(text)).toEqual(rows));

const scheduled = 'Normal   Scheduled  27s  default-scheduler  Successfully assigned shop/db to node-1';
test.each([
  [[failed('no nodes available to schedule pods')], 'Your cluster has no nodes to run your Pod.', 'no nodes'],
  [[failed('persistentvolumeclaim "data" not found')], "The scheduler couldn't place your Pod.", '"data"'],
  [[failed(MESSAGE), scheduled], 'Going by its events, `db` is scheduled.', 'node-1'],
  [
    [
      failed(MESSAGE),
      scheduled,
      'Warning  FailedMount  11s (x6 over 27s)  kubelet  configmap "db-config" not found',
    ],
    'Going by its events, `db` is waiting for a volume.',
    'db-config',
  ],
  [
    [
      'Warning  Failed  9s  kubelet  Failed to pull image "ngnix": not found',
      'Warning  Failed  9s  kubelet  Error: ErrImagePull',
      'Normal  Pulling  2s  kubelet  Pulling image "ngnix"',
    ],
    'Going by its events, your Pod is waiting for its image.',
    'not found',
  ],
  [
    ['Normal  Started  5m  kubelet  Started container db', failed(MESSAGE)],
    'None of your 3 nodes can run your Pod.',
    'Insufficient',
  ],
])('a table of events is enough for a headline and a quote (case %#)', async (rows, headline, quote) => {
  const answer = await answerFor(table(...rows));
  expect(answer.headline).toBe(headline);
  expect(answer.notes?.at(-1)?.quote).toContain(quote);
});

test("an export with only events gives the scheduler's reasons", async () => {
  const event = {
    kind: 'Event',
    metadata: { name: 'a', namespace: 'shop' },
    involvedObject: { kind: 'Pod', name: 'web' },
    reason: 'FailedScheduling',
    message: MESSAGE,
  };
  expect(await rowsFor(yamlOf([event]))).toEqual(ROWS);
});

test("Karpenter's FailedScheduling event is quoted separately from the scheduler's", async () => {
  const quote = 'Failed to schedule pod, incompatible requirements, label "team" does not have known values';
  const text = POD + table(failed(MESSAGE), `Warning  FailedScheduling  41s   karpenter          ${quote}`);
  expect(await rowsFor(text)).toEqual(ROWS);
  expect((await answerFor(text)).notes?.at(-1)).toEqual({
    text: "Karpenter couldn't add a node for this Pod.",
    quote,
  });
});

test('`kubectl describe node` gives the free CPU but no prediction of preemption, even if wrapped', async () => {
  const text = `${POD}${table(failed('0/1 nodes are available: 1 Insufficient cpu.'))}\n${NODE}`;
  for (const pasted of [text, hardWrap(text, 80)]) {
    const { rows, notes } = await answerFor(pasted);
    expect(rows?.[0]?.nodes).toEqual([{ name: 'node-1', detail: '1 free, 1.5 needed' }]);
    expect(notes).toEqual([]);
  }
});

test("the link to the book is an absolute URL, or is omitted if the book's URL is unknown", async () => {
  const answer = await answerFor(MESSAGE);
  expect(formatAnswer(answer, undefined)).toMatch(
    /Step 13 of the book explains how the scheduler rules out nodes\.$/,
  );
  expect(formatAnswer(answer, 'https://example.org/')).toMatch(
    /: https:\/\/example\.org\/3-handoff\/filter\/$/,
  );
});
