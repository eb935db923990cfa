/**
 * Holds the Playground's YAML file, and implements its buttons. They run their commands in the terminal,
 * where the reader can see them.
 */
import { effect, type Signal, signal } from '@preact/signals';
import { loadForAction } from '../../base/loading/load.ts';
import type { RunRequest } from '../../state/run/run.ts';
import type { Terminal } from '../../state/terminal/terminal.ts';
import type { Experiment } from './experiments.ts';
import { firstManifest, MANIFEST_NAME } from './manifest.ts';

/** The cluster's clock keeps running this long after a command, so that a rollout or a crash loop plays out. */
const FOLLOWED_MS = 60_000;

export class PlaygroundController {
  /** The name of the YAML file. */
  readonly name: string;
  readonly text: Signal<string> = signal(firstManifest);
  /** The error message to show. It's cleared by the next edit or button press. */
  readonly problem: Signal<string> = signal('');
  readonly #terminal: Terminal;
  /** The YAML that was last applied successfully. If the text differs, an experiment applies it first. */
  #applied: string = firstManifest;
  #experimentQueue: Promise<void> = Promise.resolve();

  constructor(terminal: Terminal, file = { name: MANIFEST_NAME, text: firstManifest }) {
    this.name = file.name;
    this.#terminal = terminal;
    terminal.followedMs = FOLLOWED_MS;
    terminal.files.addExample(file.name, file.text);
    // Reload the file whenever the terminal's editor or a command may have changed it.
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
    this.#terminal.files.write(this.name, text);
    this.#terminal.reloadFile();
    this.problem.value = '';
  }

  async apply(): Promise<void> {
    this.problem.value = '';
    const text = this.text.value;
    await this.#terminal.submit(`kubectl apply -f ${this.name}`);
    const { exitCode = 0, stderr = '' } = this.#terminal.store.answer.value ?? {};
    if (exitCode === 0) this.#applied = text;
    else this.problem.value = stderr.trim().split('\n')[0] ?? '';
  }

  /**
   * Queues an experiment. They run one at a time, because each one's commands depend on the cluster's state.
   */
  queueExperiment(experiment: Experiment): Promise<void> {
    this.#experimentQueue = this.#experimentQueue
      .then(() => this.#runExperiment(experiment))
      .catch((error: unknown) => {
        console.warn(error);
        this.problem.value = 'Couldn’t run that experiment. Check your connection and try again.';
      });
    return this.#experimentQueue;
  }

  async #runExperiment(experiment: Experiment): Promise<void> {
    const { store, login } = this.#terminal;
    this.problem.value = '';
    const experiments = await loadForAction('the experiment', () => import('./experiments.ts'));
    if (!experiments) return;
    const { commandsFor, findNewestDeployment, readShownCluster } = experiments;
    if (login.value) await this.#terminal.submit('exit');
    await store.open();
    if (this.text.value !== this.#applied || !findNewestDeployment(readShownCluster(store).objects)) {
      await this.apply();
      if (this.problem.value) return;
      await this.#terminal.submit('sleep 10s');
    }
    const { objects, fleet } = readShownCluster(store);
    const commands = commandsFor(experiment, objects, fleet);
    if (commands.length === 0) this.problem.value = 'Add a Deployment to your YAML to try that.';
    else await this.#terminal.submit(commands.join('\n'));
  }

  async startOver(run: RunRequest): Promise<void> {
    this.problem.value = '';
    await this.#terminal.store.start(run);
  }
}
