/** The card's notice for a program that imports Node.js modules but runs in the sandbox. */
import { needsNode } from '../../../../runtime/needs-node.ts';
import { simulatedModule } from '../../../../runtime/sandbox/node/module-names.ts';
import type { Cell } from '../cell.ts';

export const canSimulate = (imports: readonly string[]): boolean => imports.every(simulatedModule);

export const describeNodeImports = (imports: readonly string[]): string =>
  `This program imports ${imports.join(', ').replace(/, ([^,]+)$/, ' and $1')}, so it needs Node.js.`;

/** The last message shown on each card, so that typing doesn't reopen a notice that the reader has closed. */
const lastMessages = new WeakMap<Cell, string>();

export function closeSandboxNotice(cell: Cell): void {
  lastMessages.delete(cell);
  cell.notices.show('runtime', undefined);
}

/**
 * Shows a notice that the program runs in the sandbox, until its Node.js imports are removed or another run
 * replaces the notice.
 * @param why a sentence that explains why there's no WebContainer
 */
export function showSandboxNotice(
  cell: Cell,
  imports: readonly string[],
  runSignal: AbortSignal,
  why: string,
): void {
  const missing = imports.filter((name) => !simulatedModule(name));
  const simulated = imports.some((name) => simulatedModule(name) === 'http')
    ? 'This server is simulated, so only the program’s cluster can reach it.'
    : 'The Web Worker simulates what this program imports from Node.js.';
  const words = `${missing.length > 0 ? describeNodeImports(missing) : simulated} ${why}`.trim();
  if (lastMessages.get(cell) !== words)
    cell.notices.show('runtime', { message: words, tone: missing.length > 0 ? 'warning' : 'plain' });
  lastMessages.set(cell, words);
  const unsubscribe = cell.text.subscribe(() => {
    if (!needsNode(cell.program.files)) closeSandboxNotice(cell);
  });
  runSignal.addEventListener('abort', unsubscribe);
}
