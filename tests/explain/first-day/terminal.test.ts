/** What the reader sees on the company's cluster, in the program's output and with kubectl. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readProgress } from '../../../src/explain/first-day/progress.ts';
import { puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { withFile } from '../../../src/runtime/card-text.ts';
import { type CellRun, runText } from '../../content/run-cell.ts';
import { card, cardAt, replace } from './card.ts';

const run = (text: string): Promise<CellRun> =>
  runText(withFile(text, 'company.ts', Object.values(card.beside ?? {}).join()));

/** Types a line into the terminal, and returns what it printed. */
async function type({ cluster }: CellRun, line: string, at?: number): Promise<string> {
  const answer = await cluster?.prompt({ kind: 'kubectl', line, ...(at && { at }) }, async () => 'go on');
  return answer && 'stdout' in answer ? answer.stdout + answer.stderr : '';
}

// The texts in the next two tests are from kubectl and a control plane of version 1.34.3, with the card's files and
// objects. Only the server's address differs.
test.each([
  [
    'connect',
    'error: error validating "pod.yaml": error validating data: failed to download openapi: Get "https://172.18.0.2:6443/openapi/v2?timeout=32s": tls: failed to verify certificate: x509: certificate signed by unknown authority; if you choose to ignore these errors, turn validation off with --validate=false',
  ],
  [
    'forbidden',
    'Error from server (Forbidden): error when creating "pod.yaml": pods is forbidden: User "you" cannot create resource "pods" in API group "" in the namespace "default"',
  ],
  [
    'denied',
    `The pods "intranet" is invalid: : ValidatingAdmissionPolicy 'house-rules' with binding 'house-rules' denied request: This Pod breaks rule 1`,
  ],
])('at the puzzle %s, the program shows a real control plane’s error', async (puzzle, error) => {
  expect((await run(cardAt(puzzle))).shown).toEqual([`$ kubectl apply -f pod.yaml\n${error}`]);
});

test.each([
  ["2 node(s) didn't match Pod's node affinity/selector", []],
  ['2 Insufficient cpu', [replace('pod.yaml', 'pool: large', 'pool: shared')]],
])('a Pending intranet has a real scheduler’s event, with “%s”', async (reason, edits) => {
  expect(await type(await run(cardAt('pending', ...edits)), 'describe pod intranet')).toContain(
    `0/4 nodes are available: ${reason}, 2 node(s) had untolerated taint(s). no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling.\n`,
  );
});

test.each([
  ['connect', 'config view --minify', 'certificate-authority: company.crt'],
  ['connect', 'get pods', 'x509'],
  ['connect', 'config view --kubeconfig ~/.kube/config', 'users: null'],
  ['forbidden', 'auth whoami', '[otters staff '],
  ['forbidden', 'auth can-i create pods -n intranet', /^no\n/],
  ['forbidden', 'auth can-i create pods', /^no\n/],
  ['forbidden', 'auth can-i create pods -n data', /^no\n/],
  ['forbidden', 'auth can-i create pods -n web', /^yes\n/],
  ['forbidden', 'get rolebindings -A -o wide', /^web +developers +ClusterRole\/edit .* otters/m],
  [
    'denied',
    'get validatingadmissionpolicy house-rules -o yaml',
    /Rule 1: .*Rule 2: .*min-user.*true\)\n +name: rule2\nstatus:/s,
  ],
  ['denied', 'describe namespace web', 'min-user=100'],
  ['pending', 'describe node node-1', 'team=data:NoSchedule'],
  [
    'waiting',
    'describe pod intranet',
    'MountVolume.SetUp failed for volume "trust" : configmap "company-certs" not found',
  ],
  ['waiting', 'get mutatingwebhookconfigurations -o yaml', 'defaults.web.example.com'],
  ['waiting', 'get configmap company-certs-v2 -o yaml', 'root.crt: subject=CN=example.com'],
  ['waiting', 'describe pod phonebook', 'note: Priya started this Pod before the team had defaults'],
  ['image', 'describe pod intranet', 'no basic auth credentials'],
  ['image', 'get secrets', /company-registry +kubernetes.io\/dockerconfigjson/],
  ['image', 'get pod phonebook -o yaml', 'imagePullSecrets:\n  - name: company-registry'],
  ['image', 'get pods -A', /phonebook +1\/1 +Running .*\n$/],
  ['crash', 'logs intranet', 'mkdir() "/var/cache/nginx/client_temp" failed (13: Permission denied)'],
  ['crash', 'wait pod/intranet --for condition=Ready --timeout 1s', /^error: timed out waiting .*\n$/],
])('at the puzzle %s, kubectl %s shows its clue', async (puzzle, line, clue) => {
  expect(await type(await run(cardAt(puzzle)), line)).toMatch(clue);
});

test('the reader’s role allows every ordinary look', async () => {
  const crashing = await run(cardAt('crash'));
  const kinds =
    'all namespaces nodes events roles rolebindings clusterroles clusterrolebindings configmaps serviceaccounts limitranges resourcequotas validatingadmissionpolicies validatingadmissionpolicybindings mutatingwebhookconfigurations validatingwebhookconfigurations';
  const lines = [
    ...kinds.split(' ').map((kind) => `get ${kind} -A`),
    ...['nodes', 'namespace web', 'secrets', 'serviceaccount default', 'clusterrole edit'].map(
      (what) => `describe ${what}`,
    ),
    'events',
    'auth can-i --list',
    'logs intranet --previous',
  ];
  for (const line of lines) expect(await type(crashing, line), line).not.toMatch(/forbidden|^error/im);
});

test('the terminal uses the reader’s kubeconfigs at an earlier moment, too', async () => {
  const pending = await run(cardAt('pending'));
  const at = pending.events.length - 1;
  expect(await type(pending, 'get pods', at)).toContain('intranet');
  expect(await type(pending, 'get secrets -n data', at)).toContain('User "you" cannot list');
});

test('a command in the terminal doesn’t count as a repair', async () => {
  const waiting = await run(cardAt('waiting'));
  const programEvents = waiting.events.length;
  await type(waiting, 'create configmap company-certs --from-literal root.crt=subject=CN=example.com');
  await waiting.cluster?.sleep('1m');
  const events = waiting.cluster?.trace.events ?? [];
  expect(readProgress({ events }).passed).toBe(5);
  expect(readProgress({ events, programEvents }).passed).toBe(4);
});

test.each(puzzles.map(({ id }) => id))('each command on the page of %s works there', async (id) => {
  const mdx = readFileSync(`content/first-day/${id}.mdx`, 'utf8');
  const suggested = /^commands: \[(.*)\]$/m.exec(mdx)?.[1]?.split(', ') ?? [];
  // Those after the win are about other clusters.
  const inHints = mdx.slice(0, mdx.indexOf('slot="solved"')).match(/(?<=`kubectl )[^`]+/g) ?? [];
  const started = await run(cardAt(id));
  for (const line of [...suggested, ...inHints].filter((each) => !each.startsWith('apply')))
    expect(await type(started, line), line).not.toMatch(/^$|^error|Forbidden|isn't simulated/i);
});
