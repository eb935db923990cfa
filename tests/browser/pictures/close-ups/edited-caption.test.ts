// @module-tag slow
/** Tests that a step's last caption, its picture and its output show the effect of a reader's edit. */
import { expect, test } from 'vitest';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { codeSolution } from '../../../../src/generator/content/workshop/goal-solutions.ts';
import { readCardText } from '../../../../src/generator/programs/card-files.ts';
import { runText as runProgram } from '../../../content/run-cell.ts';
import { type DrawnCloseUp, draw, programOf, runText } from './play.ts';

type Edit = readonly [from: string | RegExp, to: string];

async function drawEdit(step: string, edit: Edit): Promise<DrawnCloseUp<unknown>> {
  const { closeUp }: { closeUp: CloseUp } = await import(
    `../../../../src/browser/pictures/close-ups/steps/${step}.tsx`
  );
  const program = codeSolution({}, edit)(programOf(closeUp), closeUp.settings);
  return draw(closeUp, await runText(program), { program });
}

const captionOf = ({ scene, caption }: DrawnCloseUp<unknown>): string =>
  (scene.stopped ?? caption).replaceAll('\u00a0', ' ');

const container = (line: string): Edit => [/^( +)image: nginx$/m, `      image: nginx\n      ${line}`];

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
    'kubectl will send the Pod, with “containerPort: 80” from your flag.',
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
    'Your webhook set automountServiceAccountToken to false, and made 1 more change.',
  ],
  [
    'mutating-admission',
    ["'web' };", "'web' }; metadata.name = 'web';"],
    'Your webhook set name to web, and added the label team=web.',
  ],
  ['mutating-admission', ["['CREATE']", "['UPDATE']"], 'ServiceAccount added the token’s volume.'],
])('%s: the last caption says what the edit did (%#)', async (step, edit, caption) => {
  expect(captionOf(await drawEdit(step, edit))).toBe(caption);
});

const server = (address: string): Edit => ['--image nginx', `--image nginx --server ${address}`];
const onNode = (command: string): Edit => ['ip link set $cable up', command];
const privileged = container('securityContext: { privileged: true }');
const halfCpu = container('resources: { limits: { cpu: 500m } }');
const variable = container('env: [{ name: MODE, value: dev }]');

test.each<[step: string, edit: Edit, inCaption: string, inPicture: string]>([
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
  ['bind', ['name: node }', "name: 'node-9' }"], 'no kubelet starts it', 'no such node'],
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
  '%s: the caption and the picture both show the edit’s effect (%#)',
  async (step, edit, inCaption, inPicture) => {
    const drawn = await drawEdit(step, edit);
    expect(captionOf(drawn)).toContain(inCaption);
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
