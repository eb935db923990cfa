/** Tests a terminal that inspects a card's runs, with the card of "Your first day". */

import { expect, onTestFinished, test } from 'vitest';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { Terminal } from '../../../../src/browser/state/terminal/terminal.ts';
import { readProgress } from '../../../../src/explain/first-day/progress.ts';
import { programOfText, withFile, yamlFilesOf } from '../../../../src/runtime/card-text.ts';
import { card, cardAt } from '../../../explain/first-day/card.ts';
import { nodeStore } from '../run/node-sandbox.ts';

async function runCard({ store }: Terminal, puzzle: string): Promise<void> {
  const text = withFile(cardAt(puzzle), 'company.ts', Object.values(card.beside ?? {}).join());
  const program = programOfText(text, 'intranet.ts');
  store.cardFiles.value = yamlFilesOf(program.files);
  await store.start({ program, purpose: 'typing', origin: APPROVED, title: 'the card' });
}

async function terminalAt(puzzle: string): Promise<Terminal> {
  const terminal = new Terminal(nodeStore().store, { followsCard: true });
  onTestFinished(() => terminal.close());
  await runCard(terminal, puzzle);
  return terminal;
}

/** Types a line, and returns its output and the notes below it. */
async function type(terminal: Terminal, line: string): Promise<string> {
  const before = terminal.log.entries.value.length;
  await terminal.submit(line);
  const added = terminal.log.entries.value.slice(before);
  return added.map((entry) => (entry.kind === 'note' ? entry.text : entry.printed.value.text)).join('\n');
}

test('after an edit, earlier output is marked once, and commands go to the new cluster', async () => {
  const terminal = await terminalAt('connect');
  expect(await type(terminal, 'get pods')).toContain('x509');
  await runCard(terminal, 'forbidden');
  await runCard(terminal, 'pending');
  expect(await type(terminal, 'get pods')).toMatch(/intranet .* Pending/);
  expect(
    terminal.log.entries.value.map((each) => (each.kind === 'note' ? each.text : each.isOutdated)),
  ).toEqual([true, expect.stringContaining('from an earlier run'), undefined]);
});

test('a command that changes the cluster gets a note, and leaves the verdict alone', async () => {
  const terminal = await terminalAt('waiting');
  expect(await type(terminal, 'get configmaps')).not.toContain('count');
  expect(await type(terminal, 'top nodes')).toBe('error: Metrics API not available');
  expect(await type(terminal, 'create configmap company-certs')).toContain('only they count');
  await type(terminal, 'sleep 60');
  expect(await type(terminal, 'get pods')).toMatch(/ErrImagePull|ImagePullBackOff/);
  expect(readProgress(terminal.store.run.value ?? { events: [] }).passed).toBe(4);
});

test('`ls` lists the card’s files, and those that its program prepared', async () => {
  expect(await type(await terminalAt('connect'), 'ls')).toMatch(/company\.crt\s+config\.yaml\s+pod\.yaml/);
});

test('choosing other kubeconfigs gets a note', async () => {
  expect(await type(await terminalAt('connect'), 'export KUBECONFIG=work.yaml')).toContain('only they count');
});

test.each(['config set-context --current --namespace web', 'vi work.yaml', 'rm work.yaml'])(
  '`%s` leaves the card’s file as it is, and says so',
  async (line) => {
    const terminal = await terminalAt('forbidden');
    expect(await type(terminal, line)).toContain('The terminal can’t change work.yaml.');
    expect(await type(terminal, 'auth can-i create pods')).toMatch(/^no/);
    expect(await type(terminal, 'cat work.yaml')).toBe(
      terminal.store.cardFiles.value['work.yaml']?.trimEnd(),
    );
  },
);

test('a card’s file wins over one that the reader wrote on another page', async () => {
  const terminal = await terminalAt('denied');
  terminal.files.addFromCommand('pod.yaml', 'kind: Other');
  expect(await type(terminal, 'apply -f pod.yaml')).toContain('This Pod breaks rule 1');
});
