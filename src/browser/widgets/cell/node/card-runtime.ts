/** Which cards may use a WebContainer that the reader hasn't asked for. */
import type { RuntimeChoice } from '../../../state/run/chosen-runtime.ts';
import type { Cell } from '../cell.ts';

/** A WebContainer has a network, so code from a link, a handout or a file needs the reader's own choice. */
export const needsConsent = ({ store, source, text, origin, saved }: Cell): boolean =>
  !store.runtimes.hasChosenNode.value &&
  text.value !== source.original &&
  (origin.value.kind !== 'own' || saved.value?.hasOutsideText === true);

/** A program on a step's page, unless it's an exercise. */
export const isLessonCard = ({ step, source }: Cell): boolean =>
  step > 0 && !source.check && !/^(?:workbench|small)\//.test(source.key);

/** The page's choice, as it applies to this card. */
export function choiceFor(cell: Cell): RuntimeChoice {
  const kind = cell.store.runtimes.kind.value;
  return kind === 'webcontainer' && needsConsent(cell) ? 'sandbox' : kind;
}
