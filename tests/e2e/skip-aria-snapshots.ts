/**
 * Stops Playwright from taking an ARIA snapshot each time that a retrying assertion doesn't match yet. The
 * snapshot is often of the whole page, and only serves a failure's error-context.md, which still gets one when
 * the test ends. Playwright has no option for this, so we patch the script that it injects into each frame.
 */
import type { Page } from '@playwright/test';

interface ExecutionContext {
  rawEvaluateHandle(source: string): unknown;
}

interface InProcessPage {
  readonly _connection: { toImpl(frame: unknown): { utilityContext(): Promise<ExecutionContext> } };
}

const SNAPSHOT_METHOD = /^ {2}ariaSnapshotForExpectFailure\(.*\) \{$/m;

let isPatched = false;

/** Applies to all of this worker's pages from now on. */
export async function skipAriaSnapshots(page: Page): Promise<void> {
  if (isPatched) return;
  const frame = (page as unknown as InProcessPage)._connection.toImpl(page.mainFrame());
  // This rejects if the page closes at once. The next page then applies the patch.
  const context = await frame.utilityContext().catch(() => undefined);
  if (!context || isPatched) return;
  isPatched = true;
  const prototype: ExecutionContext = Object.getPrototypeOf(context);
  const evaluate = prototype.rawEvaluateHandle;
  prototype.rawEvaluateHandle = function (source) {
    return evaluate.call(this, source.replace(SNAPSHOT_METHOD, '$& return;'));
  };
}
