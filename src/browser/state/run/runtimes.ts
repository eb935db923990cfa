/** Which runtime the reader has chosen for a page's programs, and how far its WebContainer is. */

import { type Signal, signal } from '@preact/signals';
import { type LoadAsset, prefetchEngine, prefetchParts } from '../../../runtime/assets.ts';
import type { CellRuntime } from '../../../runtime/protocol.ts';
import type { WebContainerRuntime } from '../../../runtime/webcontainer/webcontainer.ts';
import type { RuntimeChoice } from './chosen-runtime.ts';
import { Runner } from './runner.ts';

export class Runtimes {
  /** Gets the built files that runtimes need. */
  readonly load: LoadAsset;
  readonly runner: Runner;
  /** What the reader has chosen, or else the site's default. */
  readonly kind: Signal<RuntimeChoice>;
  /** Whether the reader explicitly chose WebContainers. If so, the links that they share ask for one too. */
  readonly hasChosenNode = signal(false);
  /**
   * The state of the "Automatic" setting. Once a WebContainer has passed its check, this is the runtime that
   * Run uses.
   */
  readonly automatic = signal<'untried' | 'unavailable' | 'trying' | 'failed' | CellRuntime>('untried');
  /** Why the last WebContainer failed, as a message for the reader. */
  readonly failure = signal<string | undefined>(undefined);
  /** Whether the WebContainer can't be tried again until the page is reloaded. */
  readonly needsReload = signal(false);
  /** The WebContainer, once a program has asked for it. */
  node: WebContainerRuntime | undefined;
  /** Whether pressing Run has requested the WebContainer as the runtime for all programs. */
  isNodeWanted = false;
  /** How far the WebContainer has booted as the runtime for all programs. */
  readonly chosenBoot = signal<'off' | 'starting' | 'ready'>('off');
  /** Aborting this closes the WebContainer's open shell, whose servers would block the next run's ports. */
  shell: AbortController | undefined;
  #choice = new AbortController();

  /** @param sandbox replaces the browser's sandbox in tests */
  constructor(load: LoadAsset, kind: RuntimeChoice = 'sandbox', sandbox?: CellRuntime) {
    this.load = load;
    this.kind = signal(kind);
    this.runner = new Runner(load, sandbox);
  }

  /** Aborts when the reader chooses a runtime again. */
  get choice(): AbortSignal {
    return this.#choice.signal;
  }

  choose(kind: RuntimeChoice): void {
    this.hasChosenNode.value = kind === 'webcontainer';
    this.kind.value = kind;
    this.#choice.abort();
    this.#choice = new AbortController();
  }

  /**
   * Boots the sandbox, so that the first run answers at once. Given a program's key, such as
   * `steps/rollout.ts`, it also prefetches the engine's chunks for that program.
   */
  async warm(program?: string): Promise<void> {
    await Promise.all([
      this.runner.sandbox.boot(new AbortController().signal),
      program && this.warmParts(program),
    ]);
  }

  /** Fetches the parts of the engine that a step's program, such as `steps/rollout.ts`, is known to load. */
  async warmParts(program: string): Promise<void> {
    // If a part doesn't load, the run that needs it says so.
    await prefetchParts(this.load, program).catch(() => {});
  }

  /** Fetches the parts of the engine that load on demand, so that later runs work offline. */
  async warmEngine(): Promise<void> {
    await prefetchEngine(this.load);
  }
}
