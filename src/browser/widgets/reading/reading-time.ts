/**
 * Decides which steps count as read: the reader has reached the end, and has spent enough time on the step to skim it.
 * Times are in milliseconds, on any clock.
 */
export const SKIMMED_MS = 15_000;

export class ReadingTime {
  readonly #msByStep = new Map<number, number>();
  readonly #ended = new Set<number>();
  #step: number | undefined;
  #since = 0;

  /**
   * Starts timing a step, and stops timing the previous one. Pass undefined when the page is in the
   * background.
   */
  setVisibleStep(step: number | undefined, now: number): void {
    if (this.#step !== undefined) this.#msByStep.set(this.#step, this.#timeSpentOn(this.#step, now));
    this.#step = step;
    this.#since = now;
  }

  /** Records that the end of a step came into view. */
  markEndReached(step: number): void {
    this.#ended.add(step);
  }

  /** The steps that count as read. */
  stepsRead(now: number): number[] {
    return [...this.#ended].filter((step) => this.#timeSpentOn(step, now) >= SKIMMED_MS);
  }

  #timeSpentOn(step: number, now: number): number {
    return (this.#msByStep.get(step) ?? 0) + (step === this.#step ? now - this.#since : 0);
  }
}
