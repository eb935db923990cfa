/**
 * Collects the errors in a CEL expression, and formats them as cel-go does.
 * Source: common/error.go, common/errors.go, cel-go 0.26.0.
 */

import type { Source } from './ast.ts';
import { type CelType, formatType } from './cel-type.ts';

export interface Issue {
  /** The offset in the text, in code points. Undefined if the issue has no position. */
  readonly position: number | undefined;
  readonly message: string;
}

const REPORTED_MAX = 100;

/** The error for an expression that doesn't compile. Its message lists the issues, sorted by position. */
export class CompileError extends Error {
  override readonly name = 'CompileError';
}

export class Issues {
  readonly #all: Issue[] = [];
  readonly source: Source;

  constructor(source: Source) {
    this.source = source;
  }

  /** Reports an issue at a node. */
  reportAtNode(id: number, message: string): void {
    this.report(this.source.positions.get(id), message);
  }

  mismatch(id: number, expected: CelType, actual: CelType): void {
    this.reportAtNode(id, `expected type '${formatType(expected)}' but found '${formatType(actual)}'`);
  }

  report(position: number | undefined, message: string): void {
    this.#all.push({ position, message });
  }

  /** Reports a fatal issue, and throws a CompileError with all issues so far. */
  fail(position: number | undefined, message: string): never {
    this.report(position, message);
    throw new CompileError(formatIssues(this.#all, this.source.text));
  }

  /** Throws a CompileError if any issues were reported. */
  throwIfAny(): void {
    if (this.#all.length > 0) throw new CompileError(formatIssues(this.#all, this.source.text));
  }
}

function formatIssues(issues: readonly Issue[], text: string): string {
  const lines = text.split('\n').map((line) => [...line]);
  const placed = issues
    .slice(0, REPORTED_MAX)
    .map(({ position, message }) => ({ message, ...lineAndColumn(lines, position) }))
    .sort((a, b) => a.line - b.line || a.column - b.column);
  const texts = placed.map(({ message, line, column }) => {
    const head = `ERROR: <input>:${line}:${column + 1}: ${message}`;
    const snippet = lines[line - 1];
    return snippet && text ? head + formatSnippet(snippet, column) : head;
  });
  if (issues.length > REPORTED_MAX) texts.push(`${issues.length - REPORTED_MAX} more errors were truncated`);
  return texts.join('\n');
}

function lineAndColumn(
  lines: readonly (readonly string[])[],
  position: number | undefined,
): { line: number; column: number } {
  if (position === undefined) return { line: -1, column: -1 };
  if (lines.length === 1 && lines[0]?.length === 0) return { line: 1, column: -1 };
  let start = 0;
  for (const [index, line] of lines.entries()) {
    if (position <= start + line.length) return { line: index + 1, column: position - start };
    start += line.length + 1;
  }
  return { line: lines.length, column: position - start };
}

/** Formats a source line with a `^` under the column. Uses full-width marks under non-ASCII characters. */
function formatSnippet(snippet: readonly string[], column: number): string {
  const isWide = (character: string | undefined): boolean => (character ?? '') > '\x7f';
  const dots = snippet.slice(0, column).map((character) => (isWide(character) ? '\uff0e' : '.'));
  const mark = isWide(snippet[column]) ? '\uff3e' : '^';
  return `\n | ${snippet.join('').replaceAll('\t', ' ')}\n | ${dots.join('')}${mark}`;
}
