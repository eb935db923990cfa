/** The Lab without its page: the same project, server and shell, which a check types into. */
import type { LoadAsset } from '../../../runtime/assets.ts';
import { type Shell, shellState, startShell } from '../../widgets/shell/start-shell.ts';
import { Lab } from '../lab/container.ts';
import { programs } from '../lab/programs.ts';

const ANSWER_MS = 30_000;
const POLL_MS = 100;

export class LabTerminal {
  readonly #load: LoadAsset;
  #shell: Shell | undefined;
  /** Since the last command. */
  #printed = '';

  constructor(load: LoadAsset) {
    this.#load = load;
  }

  async start(): Promise<void> {
    const print = (text: string): void => void (this.#printed += text);
    const lab = await Lab.boot({ load: this.#load, programs });
    const server = await lab.serve('cluster.ts', print);
    const url = await Promise.race([server.url, pause(ANSWER_MS)]);
    if (!url) throw this.#noAnswer();
    this.#shell = await startShell(lab.container, { cols: 120, rows: 24 }, print);
    await this.#waitFor(shellState('interactive'));
  }

  async type(line: string, answer: RegExp): Promise<void> {
    this.#shell?.type(`${line}\r`);
    await this.#waitFor(answer);
    await this.#waitFor(shellState('prompt'));
  }

  /** Forgets what was printed up to the match. */
  async #waitFor(pattern: RegExp): Promise<void> {
    for (let waited = 0; waited < ANSWER_MS; waited += POLL_MS) {
      const found = pattern.exec(this.#printed);
      if (found) return void (this.#printed = this.#printed.slice(found.index + found[0].length));
      await pause(POLL_MS);
    }
    throw this.#noAnswer();
  }

  #noAnswer(): Error {
    return new Error(
      `The Lab didn’t answer as expected. It printed: ${this.#printed.slice(-500) || 'nothing'}`,
    );
  }
}

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
