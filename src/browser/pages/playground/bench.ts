/** The Playground's YAML, and what its buttons do. Everything goes through the terminal, where the reader can see it. */
import { effect, type Signal, signal } from '@preact/signals';
import type { RunRequest } from '../../state/run/run.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import type { Experiment } from './experiments.ts';
import { firstManifest, MANIFEST_NAME } from './manifest.ts';

/** The cluster's clock keeps running this long after a command, so that a rollout or a crash loop plays out. */
const FOLLOWED_MS = 60_000;

export class Bench {
  /** The file's name. */
  readonly name: string;
  readonly text: Signal<string> = signal(firstManifest);
  /** What went wrong, until the next button is pressed. */
  readonly problem: Signal<string> = signal('');
  readonly #terminal: Terminal;
  /** An experiment applies the YAML first if it differs from this. */
  #applied: string = firstManifest;
  #turn: Promise<void> = Promise.resolve();

  constructor(terminal: Terminal, file = { name: MANIFEST_NAME, text: firstManifest }) {
    this.name = file.name;
    this.#terminal = terminal;
    terminal.followedMs = FOLLOWED_MS;
    terminal.files.addExample(file.name, file.text);
    // The terminal's editor and its commands can change the file, too.
    effect(() => {
      void [terminal.file.value?.text.value, terminal.file.value, terminal.running.value];
      this.reload();
    });
  }

  reload(): void {
    this.text.value = this.#terminal.files.read(this.name) ?? '';
  }

  write(text: string): void {
    this.text.value = text;
    const isKept = this.#terminal.files.write(this.name, text);
    this.#terminal.reloadFile();
    this.problem.value = isKept ? '' : "Your browser won't keep this file. Copy its text before you leave.";
  }

  async apply(): Promise<void> {
    this.problem.value = '';
    const text = this.text.value;
    await this.#terminal.submit(`kubectl apply -f ${this.name}`);
    const { exitCode = 0, stderr = '' } = this.#terminal.store.answer.value ?? {};
    if (exitCode === 0) this.#applied = text;
    else this.problem.value = stderr.trim().split('\n')[0] ?? '';
  }

  /** Waits for the experiment before it, because its commands depend on the cluster. */
  try(experiment: Experiment): Promise<void> {
    return (this.#turn = this.#turn.then(() => this.#try(experiment)));
  }

  async #try(experiment: Experiment): Promise<void> {
    const { store, login } = this.#terminal;
    this.problem.value = '';
    if (login.value) await this.#terminal.submit('exit');
    const experiments = await import('./experiments.ts').catch(console.warn);
    if (!experiments) {
      this.problem.value = "Couldn't load the experiments. Check your connection and reload.";
      return;
    }
    const { commandsFor, deploymentIn, shownCluster } = experiments;
    await store.open();
    if (this.text.value !== this.#applied || !deploymentIn(shownCluster(store).objects)) {
      await this.apply();
      if (this.problem.value) return;
      await this.#terminal.submit('sleep 10s');
    }
    const { objects, fleet } = shownCluster(store);
    const commands = commandsFor(experiment, objects, fleet);
    if (commands.length === 0) this.problem.value = 'Add a Deployment to your YAML to try that.';
    else await this.#terminal.submit(commands.join('\n'));
  }

  async startOver(run: RunRequest): Promise<void> {
    this.problem.value = '';
    await this.#terminal.store.start(run);
  }
}
