/**
 * Finds a syntax error that only Node.js notices, such as syntax that's too new for it. A failed import has no
 * position, but `vm.Script` reports one.
 */
import { Script } from 'node:vm';
import type { RunMessage } from '../protocol.ts';
import { type LinkedModule, originalPosition } from './linked-module.ts';
import { wrapForSyntaxCheck } from './module-body.ts';

/** Adds the position if the message is a syntax error without one. */
export function withSyntaxErrorPlace(message: RunMessage, modules: readonly LinkedModule[]): RunMessage {
  if (message.type !== 'output' || message.output.kind !== 'error') return message;
  const { error } = message.output;
  if (error.name !== 'SyntaxError' || error.line !== undefined) return message;
  for (const { file, js } of modules) {
    const place = syntaxErrorPlace(js);
    if (!place) continue;
    const placed = originalPosition({ ...error, file, ...place }, modules);
    return { type: 'output', output: { kind: 'error', error: placed } };
  }
  return message;
}

/**
 * Compiles a module, and reads the error's position from the line number and caret that Node puts above the
 * stack.
 */
function syntaxErrorPlace(js: string): { line: number; column: number } | undefined {
  const { script, prefixLength } = wrapForSyntaxCheck(js);
  try {
    new Script(script, { filename: 'cell' });
    return undefined;
  } catch (error) {
    const [, lineText, caret] = /^cell:(\d+)\n.*\n(\s*)\^/.exec((error as Error).stack ?? '') ?? [];
    const line = Number(lineText);
    if (!line || caret === undefined) return undefined;
    return { line, column: Math.max(1, caret.length + 1 - (line === 1 ? prefixLength : 0)) };
  }
}
