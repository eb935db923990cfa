/** Decides which cards may use a WebContainer, and when one starts in the background. */

import { withFile } from '../../../../runtime/card-text.ts';
import type { CellRuntime } from '../../../../runtime/protocol.ts';
import { loadQuietly } from '../../../base/loading/load.ts';
import { type RuntimeChoice, shouldTryWebContainer } from '../../../state/run/chosen-runtime.ts';
import type { Consent } from '../../../state/run/run.ts';
import type { Cell } from '../cell.ts';

/**
 * Whether the reader must agree before this code runs in a WebContainer, which has network access. This
 * applies to code from a link, a handout or a file, whichever runtime was chosen.
 */
export const needsConsent = ({ source, text, origin }: Cell): boolean =>
  !origin.value.mayUseNetwork && (source.isFromOutside === true || text.value !== source.original);

export const originOfRun = (cell: Cell): Consent => ({
  ...cell.origin.value,
  mayUseNetwork: !needsConsent(cell),
});

/**
 * Returns the runtime chosen for the page, but replaces WebContainer with the sandbox if this card's code
 * needs consent.
 */
export function runtimeChoiceFor(cell: Cell): RuntimeChoice {
  const kind = cell.store.runtimes.kind.value;
  return kind === 'webcontainer' && needsConsent(cell) ? 'sandbox' : kind;
}

/** Returns the page's WebContainer, if this card's code may run there now, without waiting for a boot. */
export function readyContainerFor(cell: Cell): CellRuntime | undefined {
  const { kind, automatic, chosenBoot, node } = cell.store.runtimes;
  if (kind.value === 'sandbox' || !cell.kind.prefersContainer || needsConsent(cell)) return undefined;
  if (kind.value === 'webcontainer') return chosenBoot.value === 'ready' ? node : undefined;
  return typeof automatic.value === 'object' ? automatic.value : undefined;
}

/** Starts the page's WebContainer in the background, if this card's next Run could use it. */
export function bootInBackground(cell: Cell): void {
  const { runtimes } = cell.store;
  const kind = runtimes.kind.peek();
  const isWanted = kind === 'automatic' ? shouldTryWebContainer() : kind === 'webcontainer';
  if (isWanted && cell.kind.prefersContainer && !needsConsent(cell))
    loadQuietly(() => import('./automatic.ts'))
      .then(({ prepareContainer }) => prepareContainer(runtimes))
      .catch(console.warn);
}

/** Starts the page's first WebContainer. StackBlitz meters each start, so only Run replaces one that's gone. */
export function bootOnFirstEdit(cell: Cell, before: string): void {
  const { hiddenFile } = cell.source;
  // A chapter keeps the commands from its prompt in a hidden file. Typing one doesn't change the code.
  const codeOf = (text: string): string => (hiddenFile ? withFile(text, hiddenFile, '') : text);
  if (!cell.store.runtimes.node && codeOf(before) !== codeOf(cell.text.peek())) bootInBackground(cell);
}
