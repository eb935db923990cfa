/** Which cards may use a WebContainer that the reader hasn't asked for. */
import type { RuntimeChoice } from '../../../state/run/chosen-runtime.ts';
import type { Cell } from '../cell.ts';

/**
 * Whether the reader must agree before this code runs in a WebContainer, which has network access. This
 * applies to code from a link, a handout or a file, whichever runtime was chosen.
 */
export const needsConsent = ({ source, text, origin }: Cell): boolean =>
  !origin.value.mayUseNetwork && (source.isFromOutside === true || text.value !== source.original);

/** Whether the card is part of a step's lesson, as opposed to an exercise or a workbench. */
export const isLessonCard = ({ step, source }: Cell): boolean =>
  step > 0 && !source.check && !/^(?:workbench|small)\//.test(source.key);

/**
 * Returns the runtime chosen for the page, but replaces WebContainer with the sandbox if this card's code
 * needs consent.
 */
export function runtimeChoiceFor(cell: Cell): RuntimeChoice {
  const kind = cell.store.runtimes.kind.value;
  return kind === 'webcontainer' && needsConsent(cell) ? 'sandbox' : kind;
}
