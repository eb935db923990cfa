/** Loads a starter (an example plugin, hook or policy to build on) into a workbench's card. */

import { fileIn, isYaml } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { load } from '../../base/loading/load.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';
import { findEditedFiles, withStarter } from './files/with-rule.ts';

/**
 * Applies a starter. If the reader's plugin or hook is inside their main program, the starter has to replace
 * that whole program, so a notice asks first.
 */
export async function chooseStarter(cell: Cell, starter: Starter): Promise<void> {
  const [closeUp] = await Promise.all([
    load('the starter', () => loadCloseUpOf(cell.source.key)),
    cell.whenOpen(),
  ]);
  const book = { ...cell.source, places: closeUp?.settings };
  const applyStarter = async (): Promise<void> => {
    cell.notices.show('starter', undefined);
    const before = cell.text.peek();
    cell.write(withStarter(before, book, starter), 'solution');
    cell.tabs.pick(starter.tab);
    warnAboutResetTabs(cell, starter, before);
  };
  const { kind } = parseCard(cell.text.peek());
  if (kind === 'rule') return applyStarter();
  const replace = (): void => {
    // Save the current text as if the reader had typed it, so that Undo returns to it. Undo skips starters,
    // and unsaved text that came from a shared link.
    cell.draft.write(cell.text.peek(), 'typed');
    void applyStarter();
  };
  const yaml = isYaml(starter.tab) ? ` and ${starter.tab}. Your other YAML stays` : '. Your YAML stays';
  cell.notices.show('starter', {
    tone: 'plain',
    message: `Your program ${kind === 'mixed' ? 'has a rule of its own' : 'is in one file'}, so “${starter.title}” replaces all of it${yaml}, and you can undo this.`,
    actions: [{ label: 'Use the starter', press: replace }],
  });
}

/**
 * Warns if the starter also reset other tabs that the reader had edited, since only its own tab is visible.
 */
function warnAboutResetTabs(cell: Cell, { title, tab }: Starter, before: string): void {
  const after = cell.text.peek();
  const reset = Object.keys(findEditedFiles(before, cell.source)).filter(
    (name) => name !== tab && fileIn(after, name) !== fileIn(before, name),
  );
  if (reset.length === 0) return;
  const undo = (): void => {
    cell.tabs.pick(reset[0]);
    cell.write(before, 'undone');
  };
  cell.notices.show('reset tabs', {
    tone: 'warning',
    message: `“${title}” also reset ${new Intl.ListFormat('en').format(reset)}, which you had edited.`,
    actions: [{ label: 'Undo', press: undo }],
  });
  cell.notices.closeWhen('reset tabs', () =>
    reset.every((name) => name in findEditedFiles(cell.text.value, cell.source)),
  );
}
