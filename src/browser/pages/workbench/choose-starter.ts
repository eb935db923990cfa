/** Puts a starter into a workbench's card. */

import { fileIn, isYaml } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';
import { readersFiles, withStarter } from './files/with-rule.ts';

/** A program in one file has no place for a starter's file, so the card asks before it replaces that program. */
export async function chooseStarter(cell: Cell, starter: Starter): Promise<void> {
  const [closeUp] = await Promise.all([loadCloseUpOf(cell.source.key), cell.keep()]);
  const book = { ...cell.source, places: closeUp?.settings };
  const take = async (): Promise<void> => {
    cell.notices.show('starter', undefined);
    const before = cell.text.peek();
    await cell.write(withStarter(before, book, starter), 'solution');
    cell.tabs.pick(starter.tab);
    tellOfResetTabs(cell, starter, before);
  };
  const { kind } = parseCard(cell.text.peek());
  if (kind === 'rule') return take();
  const replace = (): void => {
    // Undo skips earlier starters, and doesn't know a text that's only in a link.
    cell.draft.write(cell.text.peek(), 'typed');
    void take();
  };
  const yaml = isYaml(starter.tab) ? ` and ${starter.tab}. Your other YAML stays` : '. Your YAML stays';
  cell.notices.show('starter', {
    tone: 'plain',
    words: `Your program ${kind === 'mixed' ? 'has a rule of its own' : 'is in one file'}, so “${starter.title}” replaces all of it${yaml}, and you can undo this.`,
    actions: [{ label: 'Use the starter', press: replace }],
  });
}

/** The reader sees the starter's own tab change, but not the others. */
function tellOfResetTabs(cell: Cell, { title, tab }: Starter, before: string): void {
  const after = cell.text.peek();
  const reset = Object.keys(readersFiles(before, cell.source)).filter(
    (name) => name !== tab && fileIn(after, name) !== fileIn(before, name),
  );
  if (reset.length === 0) return;
  const undo = (): void => {
    cell.tabs.pick(reset[0]);
    void cell.write(before, 'undone');
  };
  cell.notices.show('reset tabs', {
    tone: 'warning',
    words: `“${title}” also reset ${new Intl.ListFormat('en').format(reset)}, which you had edited.`,
    actions: [{ label: 'Undo', press: undo }],
  });
  cell.notices.closeWhen('reset tabs', () =>
    reset.every((name) => name in readersFiles(cell.text.value, cell.source)),
  );
}
