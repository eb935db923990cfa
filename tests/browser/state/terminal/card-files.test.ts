/** Tests what a puzzle's terminal prints for a command that writes to one of the card's files. */

import { expect, onTestFinished, test } from 'vitest';
import { APPROVED } from '../../../../src/browser/state/run/run.ts';
import { Terminal } from '../../../../src/browser/state/terminal/terminal.ts';
import { programOfText, withFile, yamlFilesOf } from '../../../../src/runtime/card-text.ts';
import { card, cardAt } from '../../../explain/first-day/card.ts';
import { nodeStore } from '../../state/run/node-sandbox.ts';

test('a change to a card’s kubeconfig fails, and doesn’t also claim success', async () => {
  const { store } = nodeStore();
  const terminal = new Terminal(store, { followsCard: true });
  onTestFinished(() => terminal.close());
  const text = withFile(cardAt('forbidden'), 'company.ts', Object.values(card.beside ?? {}).join());
  const program = programOfText(text, 'intranet.ts');
  store.cardFiles.value = yamlFilesOf(program.files);
  await store.start({ program, purpose: 'page', origin: APPROVED, title: 'the card' });

  await terminal.submit('kubectl config delete-cluster staging');
  await terminal.submit('echo saved | tee notes.txt');
  expect(
    terminal.log.entries.value.map((entry) =>
      entry.kind === 'note' ? entry.text : entry.printed.value.text,
    ),
  ).toEqual([
    'error: open config.yaml: permission denied',
    'The terminal can’t change config.yaml. Edit it in its tab instead.',
    'saved',
  ]);
});
