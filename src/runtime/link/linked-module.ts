/** Resolves the imports of a module whose types are stripped, and maps its columns back to the reader's text. */

import type { CellError, RunMessage } from '../protocol.ts';
import { ENGINE, isEngineImport } from './engine-import.ts';
import type { ModuleSyntax } from './module-syntax.ts';

export interface StrippedFile {
  file: string;
  /** The text as the reader wrote it. `js` is the same text without types. */
  source: string;
  js: string;
}

export type LinkedModule = StrippedFile & ModuleSyntax;

/** Replaces each specifier with the result of `url`, unless that's undefined. */
export function relink(
  { file, js, imports }: LinkedModule,
  url: (target: string) => string | undefined,
): string {
  let out = '';
  let done = 0;
  for (const { kind, specifier, specifierStart, specifierEnd } of imports) {
    const target = specifier === undefined ? undefined : url(resolve(specifier, file));
    if (target === undefined) continue;
    out += js.slice(done, specifierStart) + (kind === 'dynamic' ? JSON.stringify(target) : target);
    done = specifierEnd;
  }
  return out + js.slice(done);
}

/** Resolves './b.ts' in 'a/x.ts' to 'a/b.ts', and 'one-pod' to '#engine'. Other packages are unchanged. */
export function resolve(specifier: string, importer: string): string {
  if (!specifier.startsWith('.')) return isEngineImport(specifier) ? ENGINE : specifier;
  const path = importer.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') path.pop();
    else if (part !== '.') path.push(part);
  }
  return path.join('/');
}

/** Maps an error's column from the stripped JavaScript back to the reader's source. Lines need no mapping. */
export function originalPosition(error: CellError, modules: readonly StrippedFile[]): CellError {
  const module = modules.find(({ file }) => file === error.file);
  if (!module || error.line === undefined || error.column === undefined) return error;
  const column = originalColumn(
    lineOf(module.source, error.line),
    lineOf(module.js, error.line),
    error.column,
  );
  return { ...error, column };
}

/** Applies `originalPosition` if the message is an error. */
export function withOriginalPosition(message: RunMessage, modules: readonly LinkedModule[]): RunMessage {
  if (message.type !== 'output' || message.output.kind !== 'error') return message;
  return {
    type: 'output',
    output: {
      kind: 'error',
      error: originalPosition(message.output.error, modules),
    },
  };
}

/**
 * Maps a column in a stripped line to the line as it was written. If the line had types, this
 * finds the same word by counting its occurrences from the end of the line.
 */
export function originalColumn(sourceLine: string, jsLine: string, column: number): number {
  if (sourceLine.length === jsLine.length) return column;
  const rest = jsLine.slice(column - 1);
  const word = /^(?:[\w$]+|.)/.exec(rest)?.[0];
  if (word === undefined) return sourceLine.length + 1;
  const following = rest.split(word).length - 1;
  let index = sourceLine.length;
  for (let left = following; left > 0; left--) {
    index = sourceLine.lastIndexOf(word, index - 1);
    if (index <= 0) break;
  }
  return Math.max(index, 0) + 1;
}

function lineOf(text: string, line: number): string {
  return text.split('\n')[line - 1] ?? '';
}
