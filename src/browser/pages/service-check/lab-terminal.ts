/**
 * A headless Lab that the service checks type commands into. It has the real Lab's project, server and shell.
 */
import type { LoadAsset } from '../../../runtime/assets.ts';
import { type Shell, shellStatePattern, startShell } from '../../widgets/shell/start-shell.ts';
import { Lab } from '../lab/container.ts';
import { programs } from '../lab/programs.ts';

const ANSWER_TIMEOUT_MS = 30_000;
const POLL_MS = 100;

export class LabTerminal {
  readonly #load: LoadAsset;
  #shell: Shell | undefined;
  /** The output that `#waitFor` hasn't consumed yet. */
  #printed = '';

  constructor(load: LoadAsset) {
    this.#load = load;
  }

  async start(): Promise<void> {
    const print = (text: string): void => void (this.#printed += text);
    const lab = await Lab.boot({ load: this.#load, programs });
    const server = await lab.serve('cluster.ts', print);
    const url = await Promise.race([server.url, pause(ANSWER_TIMEOUT_MS)]);
    if (!url) throw this.#createNoAnswerError();
    this.#shell = await startShell(lab.container, { cols: 120, rows: 24 }, print);
    await this.#waitFor(shellStatePattern('interactive'));
  }

  async type(line: string, answer: RegExp): Promise<void> {
    this.#shell?.type(`${line}\r`);
    await this.#waitFor(answer);
    await this.#waitFor(shellStatePattern('prompt'));
  }

  /**
   * Waits until the output matches `pattern`, and consumes it up to the end of the match. Throws on timeout.
   */
  async #waitFor(pattern: RegExp): Promise<void> {
    for (let waited = 0; waited < ANSWER_TIMEOUT_MS; waited += POLL_MS) {
      const match = pattern.exec(this.#printed);
      if (match) return void (this.#printed = this.#printed.slice(match.index + match[0].length));
      await pause(POLL_MS);
    }
    throw this.#createNoAnswerError();
  }

  #createNoAnswerError(): Error {
    return new Error(
      `The Lab didn’t answer as expected. It printed: ${this.#printed.slice(-500) || 'nothing'}`,
    );
  }
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
