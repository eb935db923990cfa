/** What a client sends to a program's standard input: `kubectl exec -i` and `attach -i`. */
import { Pipe, type Wait } from './streams.ts';

/** Ctrl-D in a terminal. */
const CTRL_D = '\x04';

export class ClientInput extends Pipe {
  #rest = '';
  /** Whether a program is blocked, waiting for input. */
  isAwaited = false;
  /** Called when a program begins to wait. */
  whenAwaited: () => void = () => {};

  /** Called with each piece of input, so that a terminal can echo it. */
  echo: (text: string) => void = () => {};

  override append(text: string): void {
    this.echo(text.replaceAll(CTRL_D, ''));
    super.append(text);
  }

  /**
   * Reads the next piece of input. Ctrl-D gives one end-of-file (undefined) without closing the stream, so
   * the shell can keep reading after the current program exits.
   */
  override async read(wait: Wait): Promise<string | undefined> {
    const text = this.#rest || (await this.#readFromPipe(wait));
    this.#rest = '';
    const end = text?.indexOf(CTRL_D) ?? -1;
    if (text === undefined || end < 0) return text;
    this.#rest = text.slice(end || 1);
    return text.slice(0, end) || undefined;
  }

  async #readFromPipe(wait: Wait): Promise<string | undefined> {
    try {
      return await super.read((waitsFor, register) => {
        this.isAwaited = true;
        this.whenAwaited();
        return wait(waitsFor, register);
      });
    } finally {
      this.isAwaited = false;
    }
  }
}
