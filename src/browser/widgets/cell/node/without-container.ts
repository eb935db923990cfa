/** The card's notice for a program that imports Node.js modules but runs in the sandbox. */
import { needsNode } from '../../../../runtime/needs-node.ts';
import { simulatedModule } from '../../../../runtime/sandbox/node/module-names.ts';
import type { Cell } from '../cell.ts';

export const canSimulate = (imports: readonly string[]): boolean => imports.every(simulatedModule);

export const needsNodeWords = (imports: readonly string[]): string =>
  `This program imports ${imports.join(', ').replace(/, ([^,]+)$/, ' and $1')}, so it needs Node.js.`;

/** What each card was told last, so that typing doesn't reopen a notice that the reader has closed. */
const told = new WeakMap<Cell, string>();

export function closeSandboxNotice(cell: Cell): void {
  told.delete(cell);
  cell.notices.show('runtime', undefined);
}

/**
 * The notice stays until the imports are gone, or another run replaces it.
 * @param why says why there's no WebContainer
 */
export function tellOfSandbox(
  cell: Cell,
  imports: readonly string[],
  wanted: AbortSignal,
  why: string,
): void {
  const missing = imports.filter((name) => !simulatedModule(name));
  const simulated = imports.some((name) => simulatedModule(name) === 'http')
    ? 'This server is simulated, so only the program’s cluster can reach it.'
    : 'The sandbox simulates what this program imports from Node.js.';
  const words = `${missing.length > 0 ? needsNodeWords(missing) : simulated} ${why}`.trim();
  if (told.get(cell) !== words)
    cell.notices.show('runtime', { words, tone: missing.length > 0 ? 'warning' : 'plain' });
  told.set(cell, words);
  const unsubscribe = cell.text.subscribe(() => {
    if (!needsNode(cell.program.files)) closeSandboxNotice(cell);
  });
  wanted.addEventListener('abort', unsubscribe);
}
