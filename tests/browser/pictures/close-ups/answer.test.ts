// @module-tag slow
/** Tests the "answer": the sentence in a step's card that describes the effect of a reader's edit. */
import { expect, test } from 'vitest';
import { describeEditResult } from '../../../../src/browser/pictures/close-ups/answer.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { runText as runProgram } from '../../../content/run-cell.ts';
import { type DrawnCloseUp, draw, play, programOf, runText } from './play.ts';

type Edit = readonly [from: string | RegExp, to: string];

async function outcomeOf(
  step: string,
  edit: Edit,
): Promise<{ answer: string | undefined; drawn: DrawnCloseUp<unknown> }> {
  const { closeUp }: { closeUp: CloseUp } = await import(
    `../../../../src/browser/pictures/close-ups/steps/${step}.tsx`
  );
  const program = codeSolution({}, edit)(programOf(closeUp), closeUp.settings);
  const run = await runText(program);
  const drawn = draw(closeUp, run, { program });
  const answer = describeEditResult(closeUp, (await play(closeUp)).scene, drawn.scene, run, program)
    ?.sentence.map((part) => (typeof part === 'string' ? part : part.mark))
    .join('')
    .replaceAll('\u00a0', ' ');
  return { answer, drawn };
}

const answerTo = async (step: string, edit: Edit): Promise<string | undefined> =>
  (await outcomeOf(step, edit)).answer;

const webhook = (line: string): Edit => [/metadata.labels = .*/, line];
const container = (line: string): Edit => [/^( +)image: nginx$/m, `      image: nginx\n      ${line}`];
const goldDisk = webhook("spec.nodeSelector = { disk: 'gold' };");

test.each<[string, Edit, string]>([
  [
    'rollout',
    ['image: nginx', 'image: nginx\n        lifecycle: { preStop: { sleep: { seconds: 5 } } }'],
    'No request is lost: each Pod listened while it had a rule.',
  ],
  [
    'deleting',
    ['- sleep 1h', "- trap 'sleep 40; exit 0' TERM; sleep 1h"],
    'The handler wasn’t done after 30 s, so containerd killed it.',
  ],
  [
    'deleting',
    ['delete -f', 'delete --force -f'],
    'The Pod is removed without its kubelet, while its process still runs.',
  ],
  [
    'node-dies',
    ["'6m'", "'2m'"],
    'node-1 is NotReady, but the run ends within its Pod’s toleration of 5:00.',
  ],
  ['image-pull', ['--image nginx', '--image nginx:nope'], 'containerd asks docker.io, and the pull fails.'],
  [
    'command-line',
    ['--image nginx', '--image nginx --port 80'],
    'kubectl sends the Pod, with “containerPort: 80” from your flag.',
  ],
  [
    'post',
    ['run web', 'create deployment web'],
    'With the cache, one request is enough: POST /apis/apps/v1/…/deployments.',
  ],
  [
    'authentication',
    ['2027-12-31', '2020-01-01'],
    'Your certificate has expired, so you get no name, and the request ends here.',
  ],
  [
    'etcd-and-raft',
    ['await answer);', "await answer);\nawait cluster.stop('etcd-2');\nawait cluster.stop('etcd-3');"],
    'nginx is stored. Then etcd loses its majority, with 1 of 3 members left, and can’t write.',
  ],
  [
    'bind',
    [/^spec:$/m, 'spec:\n  nodeName: node-3'],
    'nginx came with nodeName: node-3, so it skips the scheduler and the binding.',
  ],
  [
    'first-request',
    ['seq 12', 'seq 20'],
    '3 Pods share the 20 requests. Rules on the client’s node swap in their addresses.',
  ],
  [
    'kubeconfig',
    ["'~/.kube/config' }", "'prod.yaml' }"],
    'kubectl finds the address, but no credentials, so it asks for a name, and stops.',
  ],
  [
    'deleting',
    ['- sleep 1h & wait', "- trap 'echo bye' TERM; while true; do sleep 1; done"],
    'The handler ran, but the script went on, so containerd killed it after 30 s.',
  ],
  [
    'deleting',
    ['- sleep 1h & wait', "- trap '' TERM; sleep 5 & wait"],
    'The process ended by itself, so the Pod is gone after 6 s.',
  ],
  [
    'mutating-admission',
    ["'web' };", "'web' }; spec.automountServiceAccountToken = false;"],
    'Your webhook set automountServiceAccountToken to false, and made 1 more change. The token was already mounted, and it stays.',
  ],
  [
    'mutating-admission',
    ["'web' };", "'web' }; metadata.name = 'web';"],
    'Your webhook set name to web, and added the label team=web. The Pod is now called web, so the program can’t find it as nginx.',
  ],
  [
    'mutating-admission',
    ["['CREATE']", "['UPDATE']"],
    'ServiceAccount added the token’s volume. No webhook was called for this Pod.',
  ],
])(
  '%s: describeEditResult returns the last caption if the edit changed it (%#)',
  async (step, edit, answer) => {
    expect(await answerTo(step, edit)).toBe(answer);
  },
);

test.each<[string, Edit, string]>([
  [
    'mutating-admission',
    goldDisk,
    "disk=gold. nginx gets no node: 3 nodes didn't match Pod's node affinity/selector",
  ],
  [
    'mutating-admission',
    webhook("spec.containers[0].image = 'nginx:nope';"),
    'can’t get the image nginx:nope',
  ],
  ['mutating-admission', webhook("spec.schedulerName = 'mine';"), 'mine, hasn’t looked at it'],
  [
    'mutating-admission',
    webhook('spec.securityContext = { runAsNonRoot: true };'),
    'start: container has runAsNonRoot and image will run as root.',
  ],
  ['authentication', ['O=system:masters', 'O=devs'], "You aren't allowed to create Pods."],
  ['create-container', container('command: [nope]'), '"nope": executable file not found in $PATH.'],
  ['runc', container('securityContext: { runAsUser: 7 }'), 'failed (13: Permission denied)'],
  ['runc', container('command: [sh, -c, echo oops; exit 3]'), 'It exits with 3. Its log ends with: oops'],
  ['runc', container('resources: { limits: { memory: 1Mi } }'), 'OOM-killed'],
  [
    'image-pull',
    ['--image nginx', '--image busybox'],
    'nginx’s container exits with code 0, which kubectl doesn’t show yet.',
  ],
  ['coming-back', ['--image nginx', '--image nope'], 'A Pod of web can’t start'],
])('%s: describeEditResult says why the edit makes the Pod fail (%#)', async (step, edit, expected) => {
  expect(await answerTo(step, edit)).toContain(expected);
});

test('describeEditResult only suggests a fix if the failure meets no goal', async () => {
  expect(await answerTo('cni-add', ['--image nginx', '--image nginx:nope'])).toMatch(
    /can’t get the image nginx:nope \(\w+\)\.$/,
  );
  expect(await answerTo('mutating-admission', webhook("spec.containers[0].image = 'nginx:nope';"))).toContain(
    'Correct the name or the tag.',
  );
});

test.each<[string, Edit]>([
  // The Pod only takes a millisecond longer to start.
  ['sync-pod', container(`env: [{ name: A, value: ${'b'.repeat(2000)} }]`)],
  // The only difference is that the picture ends at an earlier stop.
  ['cni-add', ['-sSI 10.244.1.2', '-m 1 10.244.1.9']],
  // The edit doesn't affect the reader's plugin.
  ['score', ['--image nginx', '--image redis']],
  // A container that dies with its node doesn't count as a failure.
  ['node-dies', ['--replicas 2', '--replicas 4']],
])('%s: describeEditResult returns nothing if the edit doesn’t change the outcome', async (step, edit) => {
  expect(await answerTo(step, edit)).toBeUndefined();
});

const server = (address: string): Edit => ['--image nginx', `--image nginx --server ${address}`];
const onNode = (command: string): Edit => ['ip link set $cable up', command];
const privileged = container('securityContext: { privileged: true }');
const halfCpu = container('resources: { limits: { cpu: 500m } }');
const variable = container('env: [{ name: MODE, value: dev }]');

test.each<[step: string, edit: Edit, inAnswer: string, inPicture: string]>([
  ['tcp-and-tls', server('http://172.18.0.2:6443'), 'only accepts TLS', 'plain HTTP'],
  ['tcp-and-tls', server('https://172.18.0.2:443'), 'Nothing listens', 'refused'],
  ['tcp-and-tls', server('https://nope:6443'), 'no address for that name', 'no such host'],
  [
    'created',
    ['image: nginx', 'image: busybox'],
    'exited with code 0. The record says Running',
    'etcd exited',
  ],
  ['score', ['node.name === favorite ? 100', "node.name === 'node-2' ? 1"], 'a tie', '+94 Yours 3 × 1 397'],
  ['bind', ['name: node }', "name: 'node-9' }"], 'Pending until a controller deletes it', 'no such node'],
  [
    'bind',
    [/^spec:$/m, 'spec:\n  nodeName: node-9'],
    'Pending until a controller deletes it',
    'doesn’t exist',
  ],
  ['cni-add', onNode('ip route del 10.244.1.2'), 'no route into the Pod’s cable', 'no route Later kubectl'],
  ['cni-add', onNode('ip link del $cable'), 'The veth pair is gone', 'no route Later kubectl'],
  ['image-pull', ['--image nginx', '--image ghcr.io/acme/api:1.0'], 'We made up', '9.4 MB (made up)'],
  ['create-container', variable, 'your variable MODE', 'env: MODE'],
  ['runc', privileged, 'keeps all of root’s privileges', '41 of root’s 41'],
  ['runc', halfCpu, 'allows 0.5 CPUs', 'Limits 0.5 CPUs'],
  ['runc', [/^spec:$/m, 'spec:\n  hostPID: true'], 'the node’s processes', 'View the node’s'],
  ['deleting', ['delete -f', 'delete --wait=false -f'], '30 s of its grace period left', 'Terminating'],
  ['coming-back', [/`delete .*`/, "'delete pods --all'"], 'replaced both', 'n87hz created'],
  ['rollout', ['replicas: 1', 'replicas: 1\n  minReadySeconds: 3'], 'for 25 ms', 'old stopped'],
  ['node-dies', ["'node-1' }", "'node-1' }, { component: 'node-2' }"], 'stays Pending', '+1 Pending'],
  [
    'logs-and-exec',
    ['const file', "await cluster.kubectl('delete pod nginx');\nconst file"],
    'the Pod is deleted',
    'no Pod',
  ],
])(
  '%s: describeEditResult and the picture both show the edit’s effect (%#)',
  async (step, edit, inAnswer, inPicture) => {
    const { answer, drawn } = await outcomeOf(step, edit);
    expect(answer).toContain(inAnswer);
    expect(drawn.text).toContain(inPicture);
  },
);

test.each<[string, Edit, RegExp]>([
  [
    'defaulting-and-validation',
    ['image: nginx', 'image: nginx\n    resources: { limits: { memory: 128Mi } }'],
    /<none> +128Mi +128Mi/,
  ],
  // The Pod garbage collector must start for a Pod on a missing node, even if nothing else needs it.
  [
    'bind',
    [/name: node \}(.*)const columns/s, "name: 'node-9' }$1await cluster.sleep('70s');const columns"],
    /^POD +NODE\s*$/,
  ],
  ['create-container', variable, /MODE=dev/],
  ['runc', halfCpu, /cpu.max: 50000 100000\nCapabilities: 14/],
  ['runc', privileged, /memory.max: max\n.*\nCapabilities: 41/],
])('%s: the program’s output shows the edit’s effect (%#)', async (step, edit, printed) => {
  const { shown } = await runProgram(readCardText(`steps/${step}.ts`).replace(...edit));
  expect(shown.join('\n')).toMatch(printed);
});

test('a favorite that isn’t a node’s name is pointed out', async () => {
  expect(await answerTo('score', ["'none'", "'node2'"])).toBe(
    'There’s no node called node2, so nothing changes.',
  );
});
