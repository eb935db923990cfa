/** Loads a starter (an example plugin, hook or policy to build on) into a workbench's card. */

import { isYaml } from '../../../runtime/card-text.ts';
import { parseCard } from '../../../runtime/parse-card.ts';
import { load } from '../../base/loading/load.ts';
import { loadCloseUpOf } from '../../pictures/close-ups/load-close-up.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import type { Starter } from '../../widgets/cell/source.ts';
import { withStarter } from './files/with-rule.ts';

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
  const applyStarter = (): void => {
    cell.notices.show('starter', undefined);
    // Save a link's text first, so that Undo returns to it.
    cell.draft.saveShown();
    cell.replace('starter', withStarter(cell.text.peek(), book, starter));
    cell.tabs.pick(starter.tab);
  };
  const { kind } = parseCard(cell.text.peek());
  if (kind === 'rule') return applyStarter();
  const yaml = isYaml(starter.tab) ? ` and ${starter.tab}. Your other YAML stays` : '. Your YAML stays';
  cell.notices.show('starter', {
    tone: 'plain',
    message: `Your program ${kind === 'mixed' ? 'has a rule of its own' : 'is in one file'}, so “${starter.title}” replaces all of it${yaml}, and you can undo this.`,
    actions: [{ label: 'Use the starter', press: applyStarter }],
  });
}
