/** Tests that the terminal has the kubeconfig, the credentials and the variables of a card's program. */
import { expect, test } from 'vitest';
import { readCardText } from '../../src/generator/programs/card-files.ts';
import { runText } from './run-cell.ts';

const whoami = 'auth whoami -o jsonpath={..username}';

test.each([
  ['steps/kubeconfig.ts', "'~/.kube/config'", "'prod.yaml:~/.kube/config'", 'config current-context', 'prod'],
  ['steps/authentication.ts', 'CN=kubernetes-admin', 'CN=sam', whoami, 'sam'],
  ['steps/authentication.ts', 'user: me', 'user: robot', whoami, 'system:serviceaccount:default:default'],
  ['client/log-in.ts', '', '', `${whoami} --user me`, 'system:serviceaccount:default:default'],
  ['client/in-a-pod.ts', '', '', whoami, 'system:serviceaccount:default:default'],
])('in %s, with “%s” changed to “%s”, kubectl %s prints %s', async (file, old, edited, line, expected) => {
  const { cluster } = await runText(readCardText(file).replace(old, edited));
  const answer = await cluster?.prompt({ kind: 'kubectl', line }, async () => 'go on');
  expect(answer && 'stdout' in answer && answer.stdout.trim()).toBe(expected);
});

test.each([
  ['me', { forks: false, exitCode: 0 }],
  ['robot', { needsRunningCluster: true }],
])('at an earlier moment of step 5, only a token needs the running cluster: %s', async (user, expected) => {
  const { cluster, events } = await runText(readCardText('steps/authentication.ts'));
  const request = { kind: 'kubectl', line: `get pods --user ${user}`, at: events.length - 1 } as const;
  expect(await cluster?.prompt(request, async () => 'go on')).toMatchObject(expected);
});

test('the terminal still explains an empty kube-system on a step that calls endSetup', async () => {
  const { cluster } = await runText(readCardText('steps/kubeconfig.ts'));
  const answer = await cluster?.prompt({ kind: 'kubectl', line: 'get pods -A' }, async () => 'go on');
  expect(answer).toMatchObject({ stderr: expect.stringContaining('run without Pods') });
});
