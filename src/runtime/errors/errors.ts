/**
 * Turns whatever a program threw into a message for the reader. Stack formats are recognized by their text, so tests
 * don't need a browser.
 */
import { formatValue } from '../host/format-value.ts';
import type { CellError } from '../protocol.ts';

/** An error whose message is written for the reader, so a runtime shows it unchanged. */
export class CellException extends Error {
  readonly cellError: CellError;

  constructor(cellError: CellError) {
    super(cellError.message);
    this.name = cellError.name;
    this.cellError = cellError;
  }
}

export interface StackFrame {
  /** The script's name in the stack: a URL, a path, or its `sourceURL`. */
  url: string;
  line: number;
  column: number;
}

/** Finds the program's file for a script's URL. Returns undefined if that line of it isn't the reader's. */
export type LocateFile = (url: string, line: number) => string | ShiftedFile | undefined;

/** A file whose script has other code in front of it. */
export interface ShiftedFile {
  readonly file: string;
  /** How many lines come before the file's first line. */
  readonly lines: number;
  /** How many characters precede the file's text on its first line. */
  readonly columns: number;
}

/**
 * Parses an error's stack into frames, innermost first, skipping the message. V8 writes `at score
 * (cell:///a.ts:3:7)`. SpiderMonkey and JavaScriptCore write `score@cell:///a.ts:3:7`, and JavaScriptCore
 * calls a module's top level `module code`.
 */
export function parseStack(stack: string): StackFrame[] {
  const frames: StackFrame[] = [];
  for (const text of stack.split('\n')) {
    const v8 = /^\s+at (?:.*?\()?(.+?):(\d+):(\d+)\)?$/.exec(text);
    const other = v8 ?? /^(?:[^@]*@)(.+?):(\d+):(\d+)$/.exec(text);
    if (!other?.[1]) continue;
    frames.push({
      url: other[1].replace(/^async /, ''),
      line: Number(other[2]),
      column: Number(other[3]),
    });
  }
  return frames;
}

/** The position of the innermost stack frame that's in one of the reader's files. */
export function positionOf(
  stack: string | undefined,
  locate: LocateFile,
): Pick<CellError, 'file' | 'line' | 'column'> {
  for (const frame of parseStack(stack ?? '')) {
    const file = locate(frame.url, frame.line);
    if (file === undefined) continue;
    if (typeof file === 'string') return { file, line: frame.line, column: frame.column };
    const line = frame.line - file.lines;
    if (line < 1) return { file: file.file };
    return { file: file.file, line, column: Math.max(1, frame.column - (line === 1 ? file.columns : 0)) };
  }
  return {};
}

/** Describes a thrown value for the reader. A program can throw anything, so every field is checked. */
export function cellErrorFrom(thrown: unknown, locate: LocateFile): CellError {
  if (thrown instanceof CellException) return { ...positionOf(thrown.stack, locate), ...thrown.cellError };
  if (!isErrorLike(thrown)) {
    return {
      name: 'Thrown',
      message: `Your program threw a value that isn't an Error: ${shortText(thrown)}`,
    };
  }
  const error: CellError = {
    name: String(thrown.name ?? 'Error'),
    message: String(thrown.message),
    ...positionOf(stackOf(thrown.calledAt), locate),
    ...positionOf(thrown.stack, locate),
  };
  if (error.name === 'FileError')
    return { ...error, file: String(thrown.file), line: Number(thrown.line) || 1, column: 1 };
  if (typeof thrown.hint === 'string') error.hint = thrown.hint;
  if (typeof thrown.expected === 'string') error.expected = thrown.expected;
  // `calledAt` marks a failed call into the engine. A cause with no frame in the reader's files is our bug.
  if (thrown.calledAt !== undefined) error.kind = 'engine';
  if (thrown.cause instanceof Error && positionOf(thrown.cause.stack, locate).file === undefined)
    error.hint ??= "This is a bug in the book's engine, not in your program.";
  if (typeof thrown.readerCode === 'string') {
    error.readerCode = thrown.readerCode;
    error.hint ??= `Your code in ${thrown.readerCode} was involved, so check it first.`;
  }
  if (thrown.cause !== undefined && !error.kind) error.hint ??= `It was caused by ${shortText(thrown.cause)}`;
  if (Array.isArray(thrown.chain) && thrown.chain.length > 0) error.chain = thrown.chain;
  return error;
}

interface ErrorLike {
  name?: unknown;
  message: unknown;
  stack?: string;
  hint?: unknown;
  expected?: unknown;
  /** The file and line of a `FileError`. */
  file?: unknown;
  line?: unknown;
  /** The engine sets this to an Error whose stack shows where the program made the failed call. */
  calledAt?: unknown;
  /** The reason why one of the engine's processes failed. */
  cause?: unknown;
  readerCode?: unknown;
  chain?: unknown;
}

const stackOf = (error: unknown): string | undefined => (error instanceof Error ? error.stack : undefined);

function isErrorLike(value: unknown): value is ErrorLike {
  return typeof value === 'object' && value !== null && 'message' in value;
}

function shortText(value: unknown): string {
  const text = typeof value === 'string' ? JSON.stringify(value) : formatValue(value).replace(/\n */g, ' ');
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
}

/** Turns a parser's message into a sentence. The page shows the position separately, so this removes it. */
export function syntaxSentence(message: string): string {
  const bare = message
    .replace(/^Uncaught /, '')
    .replace(/^SyntaxError: /, '')
    .replace(/^Error transforming [^:]+: /, '')
    .replace(/\s*\(\d+:\d+\)\s*$/, '')
    .replace(/\.$/, '');
  return `${bare}.`;
}

/**
 * Formats an error as a compiler would: `score.ts:3:7 TypeError: pod is undefined`. A hint goes on a second
 * line.
 */
export function errorText(error: CellError): string {
  const place = [error.file, error.line, error.column].filter((part) => part !== undefined).join(':');
  const hint = error.hint ? `\n  ${error.hint}` : '';
  return `${place ? `${place} ` : ''}${error.name}: ${error.message}${hint}`;
}
