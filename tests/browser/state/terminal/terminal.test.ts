/** Tests the terminal's state against a real PageStore. */
import { expect, onTestFinished, test } from 'vitest';
import { Terminal } from '../../../../src/browser/state/terminal/terminal.ts';
import { nodeStore } from '../run/node-sandbox.ts';

function newTerminal(): Terminal {
  const terminal = new Terminal(nodeStore().store);
  onTestFinished(() => terminal.close());
  return terminal;
}

const screenOf = ({ log }: Terminal): string[] =>
  log.entries.value.map((entry) =>
    entry.kind === 'note' ? entry.text : `${entry.sign} ${entry.line}\n${entry.printed.value.text}`.trim(),
  );

test('pasted lines between `ssh` and `exit` run on the node', async () => {
  const terminal = newTerminal();
  await terminal.submit('ssh node-2\ncd /etc\nhostname\nexit\nget ns default -o name');
  expect(screenOf(terminal)).toEqual([
    '$ ssh node-2',
    'root@node-2:~# cd /etc',
    'root@node-2:/etc# hostname\nnode-2',
    'root@node-2:/etc# exit\nlogout\nConnection to node-2 closed.',
    '$ kubectl get ns default -o name\nnamespace/default',
  ]);
});

test('outside an ssh session, the lines after cd don’t run', async () => {
  const terminal = newTerminal();
  await terminal.submit('cd manifests\nrm pod.yaml');
  expect(screenOf(terminal)).toEqual([expect.stringContaining("There's no cd on this page")]);
});

test('an incomplete command stays in the input line', async () => {
  const terminal = newTerminal();
  await terminal.submit('apply -f - <<EOF');
  expect([terminal.line.text, screenOf(terminal)]).toEqual(['apply -f - <<EOF\n', []]);
});

test('Tab completes the word before the caret, and keeps the rest of the line', async () => {
  const terminal = newTerminal();
  terminal.line.write('kubectl get namesp -o name');
  expect(await terminal.complete('kubectl get namesp'.length)).toBe(true);
  expect(terminal.line.text).toMatch(/^kubectl get namespaces +-o name$/);
});

test('complete() returns false if nothing matches, so that Tab can move the focus', async () => {
  const terminal = newTerminal();
  terminal.line.write('kubectl zzz');
  expect([await terminal.complete(11), terminal.line.text]).toEqual([false, 'kubectl zzz']);
});

test('a completion is discarded if the reader has typed more in the meantime', async () => {
  const terminal = newTerminal();
  terminal.line.write('kubectl desc');
  const completing = terminal.complete(12);
  terminal.line.handleInput('kubectl get');
  expect([await completing, terminal.line.text]).toEqual([true, 'kubectl get']);
});

test('on a node, Tab completes that node’s paths', async () => {
  const terminal = newTerminal();
  await terminal.submit('ssh node-2');
  terminal.line.write('ls /et');
  await terminal.complete(6);
  expect(terminal.line.text).toBe('ls /etc/');
});

test.each([
  ['dele', 'delete '],
  ['delete pod web --gra', 'delete pod web --grace-period '],
])('Tab completes "%s"', async (typed, completed) => {
  const terminal = newTerminal();
  terminal.line.write(typed);
  await terminal.complete(typed.length);
  expect(terminal.line.text).toBe(completed);
});

test('commands read a here-document, and read and write the terminal’s files', async () => {
  const terminal = newTerminal();
  await terminal.submit('apply -f - <<EOF\napiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\nEOF');
  await terminal.submit('get cm shop -o yaml > shop.yaml\napply -f pod.yaml\napply -f pod.yaml');
  expect(terminal.files.read('shop.yaml')).toContain('kind: ConfigMap');
  expect(screenOf(terminal).at(-1)).toBe('$ kubectl apply -f pod.yaml\npod/web unchanged');
});

test('curl reaches a Pod through an earlier port-forward', async () => {
  const terminal = newTerminal();
  await terminal.submit(
    'apply -f pod.yaml\nsleep 9s\n-n default port-forward web 8080:80\ncurl localhost:8080',
  );
  expect(screenOf(terminal).at(-1)).toContain('Welcome to nginx!');
});

test('help links to the official reference', async () => {
  const terminal = newTerminal();
  await terminal.submit('help run');
  expect(screenOf(terminal)[0]).toContain(
    'https://kubernetes.io/docs/reference/kubectl/generated/kubectl_run/',
  );
});

test.each(['top nodes', 'kubectl top nodes | head -2'])(
  '%s prints a single note about metrics-server, above the table',
  async (line) => {
    const terminal = newTerminal();
    await terminal.submit(line);
    const [screen] = screenOf(terminal);
    expect(screen).toMatch(/^.+\nkubectl top needs metrics-server, .+\nNAME +CPU/);
    expect(screen?.match(/metrics-server/g)).toHaveLength(1);
  },
);
