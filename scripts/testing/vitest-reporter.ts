/** Reports Vitest's progress, and prints each failure when it happens. The built-in reporters keep the details for the end. */
import {
  MinimalReporter,
  type TestCase,
  type TestModule,
  type TestSpecification,
  type TestSuite,
} from 'vitest/node';
import { PROGRESS } from './progress.ts';

export default class ProgressReporter extends MinimalReporter {
  #files = 0;
  #started = 0;
  #ended = 0;
  #failures = 0;
  #isStopping = false;

  override onTestRunStart(files: readonly TestSpecification[]): void {
    super.onTestRunStart(files);
    this.#files = files.length;
  }

  override onTestModuleQueued(): void {
    this.#started++;
    this.#stopAtMaxFailures();
  }

  override onTestCaseResult(test: TestCase): void {
    super.onTestCaseResult(test);
    if (!test.ok()) this.#print(`${test.module.relativeModuleId} > ${test.fullName}`, test.result().errors);
  }

  override onTestSuiteResult(suite: TestSuite): void {
    super.onTestSuiteResult(suite);
    this.#print(`${suite.module.relativeModuleId} > ${suite.fullName}`, suite.errors());
  }

  protected override printTestModule(file: TestModule): void {
    this.#print(file.relativeModuleId, file.errors());
    this.log(`${PROGRESS}${++this.#ended} of ${this.#files} files`);
  }

  override reportSummary(_files: unknown, errors: unknown[]): void {
    if (errors.length > 0) this.ctx.logger.printUnhandledErrors(errors);
  }

  #print(name: string, errors: readonly unknown[] = []): void {
    if (errors.length === 0) return;
    this.error(`\nFAIL ${name}`);
    for (const error of errors) this.ctx.logger.printError(error, { project: this.ctx.getRootProject() });
    this.#failures++;
    this.#stopAtMaxFailures();
  }

  /**
   * Cancels the run after $MAX_FAILURES. Vitest's `bail` would miss files that don't load, and killed
   * workers.
   */
  #stopAtMaxFailures(): void {
    const endedWorkers = Math.max(0, this.#started - this.#ended - this.ctx.config.maxWorkers);
    if (this.#isStopping || this.#failures + endedWorkers < Number(process.env.MAX_FAILURES ?? Infinity))
      return;
    this.#isStopping = true;
    void this.ctx.cancelCurrentRun('test-failure');
  }
}
