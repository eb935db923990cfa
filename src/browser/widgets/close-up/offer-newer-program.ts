/**
 * Offers to switch to the book's current program if saved work or a link has an older version, whose settings
 * are in constants that the picture's controls can't edit.
 */
import { computed } from '@preact/signals';
import { tickedRulesOf } from '../../../explain/step-rules.ts';
import { isWorkbench } from '../../../explain/workbenches.ts';
import { readSettings } from '../../pictures/close-ups/settings.ts';
import { isOlderWorkbenchProgram } from '../../state/saved-work/owning-card.ts';
import type { Cell } from '../cell/cell.ts';
import type { Notice } from '../cell/notices.tsx';

export function offerNewerProgram(cell: Cell): void {
  const { key, original } = cell.source;
  const hasMore = (one: object, other: object): boolean => Object.keys(one).some((name) => !(name in other));
  const isOlder = computed(() => {
    const [text, places] = [cell.text.value, cell.places];
    const constants = readSettings(text);
    if (isWorkbench(key)) return isOlderWorkbenchProgram(constants);
    // Ticking another step's rule can add a constant too.
    if (tickedRulesOf(key, text).length > 0) return false;
    return hasMore(constants, readSettings(original)) && hasMore(places, readSettings(text, places));
  });
  const offer: Notice = {
    tone: 'plain',
    message:
      'Some of the picture’s controls don’t fit this version of the program. If you switch, yours stays in the history.',
    actions: [{ label: 'Switch to the book’s', press: () => void cell.write(original, 'reset') }],
  };
  isOlder.subscribe((is) => cell.notices.show('older', is ? offer : undefined));
}
