/** Puts a starter into a workbench's card. */
import { isYaml } from '../../../runtime/card-text.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';
import { usedRuleOf, withStarter } from './files/with-rule.ts';

/** A program in one file has no place for a starter's file, so the card asks before it replaces that program. */
export async function chooseStarter(cell: Cell, starter: Starter): Promise<void> {
  const [closeUp, saved] = await Promise.all([loadCloseUpOf(cell.source.key), cell.keep()]);
  const book = { ...cell.source, places: closeUp?.settings };
  const take = async (): Promise<void> => {
    cell.notices.show('starter', undefined);
    await cell.write(withStarter(cell.text.peek(), book, starter), 'solution');
    cell.pickedTab.value = starter.tab;
  };
  if (usedRuleOf(cell.text.peek())) return take();
  const replace = (): void => {
    // Undo skips earlier starters, and doesn't know a text that's only in a link.
    if (cell.origin.peek().kind !== 'submission') saved?.write(cell.text.peek(), 'typed');
    void take();
  };
  const yaml = isYaml(starter.tab) ? ` and ${starter.tab}. Your other YAML stays` : '. Your YAML stays';
  cell.notices.show('starter', {
    tone: 'plain',
    words: `Your program is in one file, so “${starter.title}” replaces all of it${yaml}, and you can undo this.`,
    actions: [{ label: 'Use the starter', press: replace }],
  });
}
