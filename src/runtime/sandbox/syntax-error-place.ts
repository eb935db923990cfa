/** Finds a syntax error that only the browser notices. A failed import doesn't say where it is, but a worker's error event does. */
import { syntaxSentence } from '../errors/errors.ts';
import { type LinkedModule, originalPosition } from '../link/linked-module.ts';
import { wrapForSyntaxCheck } from '../link/module-body.ts';
import type { CellError } from '../protocol.ts';
import type { CodeFormat } from './frame/code-format.ts';

/** How long the browser may take to parse a module. */
const ANSWER_MS = 1_000;

export async function placeSyntaxError(
  error: CellError,
  modules: readonly LinkedModule[],
  { startWorker }: CodeFormat,
): Promise<CellError> {
  for (const { file, js } of modules) {
    const { script, prefixLength } = wrapForSyntaxCheck(js);
    const worker = startWorker(`${script}\npostMessage(0)`);
    const event = await new Promise<ErrorEvent | undefined>((resolve) => {
      worker.onerror = resolve;
      worker.onmessage = () => resolve(undefined);
      setTimeout(() => resolve(undefined), ANSWER_MS);
    });
    worker.terminate();
    if (!event?.lineno) continue;
    const { lineno: line, colno } = event;
    const column = Math.max(1, line === 1 ? colno - prefixLength : colno);
    // The original message is empty if the module was loaded with `importScripts`.
    const message = error.message || syntaxSentence(event.message);
    return originalPosition({ ...error, message, file, line, column }, modules);
  }
  return { ...error, message: error.message || 'The browser couldn’t read this program.' };
}
