/** Which cards may use a WebContainer that the reader hasn't asked for. */
import type { RuntimeChoice } from '../../../state/run/chosen-runtime.ts';
import type { Cell } from '../cell.ts';

/** A WebContainer has a network, so code from a link, a handout or a file needs the reader's consent, whichever runtime they chose before. */
export const needsConsent = ({ source, text, origin }: Cell): boolean =>
  !origin.value.mayUseNetwork && (source.isFromOutside === true || text.value !== source.original);

/** A program on a step's page, unless it's an exercise. */
export const isLessonCard = ({ step, source }: Cell): boolean =>
  step > 0 && !source.check && !/^(?:workbench|small)\//.test(source.key);

/** The page's choice, as it applies to this card. */
export function choiceFor(cell: Cell): RuntimeChoice {
  const kind = cell.store.runtimes.kind.value;
  return kind === 'webcontainer' && needsConsent(cell) ? 'sandbox' : kind;
}
