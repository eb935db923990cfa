/** The text streams that processes read and write, including pipes. */
import { Errno } from './errno.ts';

/** A descriptor that a process writes to. */
export interface Output {
  /** Whether the output can consume endless data, as from /dev/zero, without filling the browser's memory. */
  readonly takesAnyAmount?: boolean;
  /** Writes text. Rejects with BrokenPipe if the reading end is closed. */
  write(text: string, wait: Wait): void | Promise<void>;
}

/** A descriptor that a process reads from. */
export interface Input {
  /** The next text, or undefined at the end. */
  read(wait: Wait): Promise<string | undefined>;
}

/** Blocks a process until something wakes it, or a signal ends it. */
export type Wait = <T>(waitsFor: string, register: (wake: (value: T) => void) => void) => Promise<T>;

/** Yields each piece of text from an input, until the input ends. */
export async function* chunksOf(input: Input, wait: Wait): AsyncGenerator<string> {
  for (let text = await input.read(wait); text !== undefined; text = await input.read(wait)) yield text;
}

export const emptyInput: Input = { read: async () => undefined };

export const discard: Output = { takesAnyAmount: true, write: () => {} };

/** The most text that a program can hold at once. */
export const TEXT_LENGTH_MAX: number = 32 * 1_048_576;

/** An output that collects text in a string, such as for `$(…)` or the response to a request. */
export class StringOutput implements Output {
  text = '';

  write(text: string): void {
    if (text.length > PIPE_LENGTH_MAX && this.text.length > TEXT_LENGTH_MAX) throw new Errno('ENOMEM');
    this.text += text;
  }
}

export class TextInput implements Input {
  #text: string | undefined;

  constructor(text: string) {
    this.#text = text || undefined;
  }

  async read(): Promise<string | undefined> {
    const text = this.#text;
    this.#text = undefined;
    return text;
  }
}

/** Thrown on a write to a pipe whose reader has ended. The writing process gets SIGPIPE. */
export class BrokenPipe extends Error {
  override readonly name = 'BrokenPipe';
}

/** How many characters a pipe buffers before its writer blocks. */
const PIPE_LENGTH_MAX = 65_536;

export class Pipe implements Input, Output {
  readonly takesAnyAmount = true;
  #text = '';
  #writerEnded = false;
  #readerEnded = false;
  #wake: (() => void)[] = [];

  async write(text: string, wait: Wait): Promise<void> {
    if (this.#readerEnded) throw new BrokenPipe();
    this.#text += text;
    this.#notify();
    while (this.#text.length > PIPE_LENGTH_MAX && !this.#readerEnded)
      await wait<void>('the reader of a pipe', (wake) => this.#wake.push(() => wake(undefined)));
  }

  /** Adds text without waiting for the reader. */
  append(text: string): void {
    this.#text += text;
    this.#notify();
  }

  async read(wait: Wait): Promise<string | undefined> {
    while (this.#text === '' && !this.#writerEnded)
      await wait<void>('the writer of a pipe', (wake) => this.#wake.push(() => wake(undefined)));
    const text = this.#text;
    this.#text = '';
    this.#notify();
    return text || undefined;
  }

  endWriting(): void {
    this.#writerEnded = true;
    this.#notify();
  }

  endReading(): void {
    this.#readerEnded = true;
    this.#notify();
  }

  #notify(): void {
    for (const wake of this.#wake.splice(0)) wake();
  }
}

/** Reads an input line by line. Text beyond the end of a line is buffered for the next read. */
export class LineReader implements Input {
  readonly #input: Input;
  #rest = '';

  constructor(input: Input) {
    this.#input = input;
  }

  static of(input: Input): LineReader {
    return input instanceof LineReader ? input : new LineReader(input);
  }

  /** Reads one line, without its line break. Returns undefined at the end of the input. */
  async line(wait: Wait): Promise<string | undefined> {
    let end = this.#rest.indexOf('\n');
    while (end < 0) {
      const more = await this.#input.read(wait);
      if (more === undefined) {
        const last = this.#rest;
        this.#rest = '';
        return last || undefined;
      }
      if (this.#rest.length > TEXT_LENGTH_MAX) throw new Errno('ENOMEM');
      if (more.includes('\n')) end = this.#rest.length + more.indexOf('\n');
      this.#rest += more;
    }
    const line = this.#rest.slice(0, end);
    this.#rest = this.#rest.slice(end + 1);
    return line;
  }

  async read(wait: Wait): Promise<string | undefined> {
    if (!this.#rest) return this.#input.read(wait);
    const rest = this.#rest;
    this.#rest = '';
    return rest;
  }
}
