/** The lines that are typed for a program in a container, such as the shell of `kubectl exec -it POD -- sh`. */

/** What Ctrl+D sends. */
export const END_OF_INPUT = '\x04';

export class ContainerInput {
  /** The queue of lines that were entered before the program asked for them. */
  readonly #lines: string[] = [];
  #resolveNext: ((line: string | undefined) => void) | undefined;

  add(text: string): void {
    for (const line of text === END_OF_INPUT ? [text] : text.split('\n').map((each) => `${each}\n`)) {
      if (this.#resolveNext) this.#resolveNext(line);
      else this.#lines.push(line);
      this.#resolveNext = undefined;
    }
  }

  /** The next line, or undefined if the reader presses Stop. */
  next(): Promise<string | undefined> {
    if (this.#lines.length > 0) return Promise.resolve(this.#lines.shift());
    return new Promise((resolve) => {
      this.#resolveNext = resolve;
    });
  }

  stop(): void {
    this.#resolveNext?.(undefined);
  }
}

/** The prompt at the end of a program's output, such as `root@web:/#`. Undefined if the last line isn't one. */
export const findTrailingPrompt = (output: string): string | undefined =>
  /(?:^|\n)(.{0,120}[#$>]) $/.exec(output.slice(-200))?.[1];
