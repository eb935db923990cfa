/**
 * Runs a task on request, but never twice at once. All requests during a run are merged into one more run, so
 * dragging a slider skips the values in between.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals';

export class OneAtATime {
  readonly #task: () => Promise<void>;
  readonly #openRequests = signal(0);
  #isRunning = false;
  #isWanted = false;
  /** True from the first request until the last run has ended. */
  readonly isBusy: ReadonlySignal<boolean> = computed(() => this.#openRequests.value > 0);

  constructor(task: () => Promise<void>) {
    this.#task = task;
  }

  /** Whether another run is queued behind the current one. */
  get hasNext(): boolean {
    return this.#isWanted;
  }

  /**
   * Runs the task, or queues a run if one is in progress.
   * @param prepare work to do first, such as changing the program
   */
  async request(prepare?: () => Promise<void>): Promise<void> {
    this.#openRequests.value++;
    try {
      await prepare?.();
      await this.#runWhileWanted();
    } finally {
      this.#openRequests.value--;
    }
  }

  async #runWhileWanted(): Promise<void> {
    this.#isWanted = true;
    if (this.#isRunning) return;
    this.#isRunning = true;
    try {
      while (this.#isWanted) {
        this.#isWanted = false;
        await this.#task();
      }
    } finally {
      this.#isRunning = false;
    }
  }
}
