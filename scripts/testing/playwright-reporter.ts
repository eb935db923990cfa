/** Reports Playwright's progress. Its built-in reporter `failures` prints the rest. */
import type { FullConfig, Reporter, Suite, TestCase } from '@playwright/test/reporter';
import { PROGRESS } from './progress.ts';

export default class ProgressReporter implements Reporter {
  #tests = 0;
  /** The finished tests. It's a set because a retried test ends twice. */
  readonly #ended = new Set<TestCase>();

  onBegin(_config: FullConfig, suite: Suite): void {
    this.#tests = suite.allTests().length;
  }

  onTestEnd(test: TestCase): void {
    console.log(`${PROGRESS}${this.#ended.add(test).size} of ${this.#tests} tests`);
  }
}
