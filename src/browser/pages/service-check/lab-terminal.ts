/** The Lab without its page: the same project, server and shell, which a check types into. */
import type { LoadAsset } from '../../../runtime/assets.ts';
import { readUntilExit } from '../../../runtime/webcontainer/process-output.ts';
import { startShell } from '../../widgets/shell/shell.ts';
import { Lab } from '../lab/container.ts';
import { programs } from '../lab/programs.ts';

const ANSWER_MS = 30_000;
const POLL_MS = 100;

export class LabTerminal {
  readonly #load: LoadAsset;
  #input: WritableStreamDefaultWriter<string> | undefined;
  /** Since the last command. */
  #printed = '';

  constructor(load: LoadAsset) {
    this.#load = load;
  }

  async start(): Promise<void> {
    const print = (text: string): void => void (this.#printed += text);
    const lab = await Lab.boot({ load: this.#load, programs });
    await lab.serve('cluster.ts', print);
    await this.#waitFor(/listens on \S+\s/);
    const shell = await startShell(lab.container, { cols: 120, rows: 24 });
    void readUntilExit(shell, print);
    this.#input = shell.input.getWriter();
    // A shell may drop what's typed before its prompt.
    await this.#waitFor(/❯/);
  }

  async type(line: string, answer: RegExp): Promise<void> {
    await this.#input?.write(`${line}\r`);
    await this.#waitFor(answer);
    await this.#waitFor(/❯/);
  }

  /** Forgets what was printed up to the match. */
  async #waitFor(pattern: RegExp): Promise<void> {
    for (let waited = 0; waited < ANSWER_MS; waited += POLL_MS) {
      const found = pattern.exec(this.#printed);
      if (found) return void (this.#printed = this.#printed.slice(found.index + found[0].length));
      await new Promise((resolve) => setTimeout(resolve, POLL_MS));
    }
    throw new Error(
      `After ${ANSWER_MS / 1000} s, the Lab had printed: ${this.#printed.slice(-500) || 'nothing'}`,
    );
  }
}
