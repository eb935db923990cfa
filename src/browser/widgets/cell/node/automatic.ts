/**
 * The "Automatic" runtime: starts a WebContainer in the background, and uses it for Run if a test gives the
 * same result as in the sandbox.
 */
import { START_MARK } from '../../../../runtime/site-marks.ts';
import { followContainer } from '../../../../runtime/webcontainer/page-container.ts';
import { verifyContainer } from '../../../../runtime/webcontainer/proof.ts';
import { withFallback } from '../../../../runtime/webcontainer/with-fallback.ts';
import type { Runtimes } from '../../../state/run/runtimes.ts';
import { rememberFailure } from './choose-runtime.ts';
import { containerOf, freeUnlessClaimed } from './container.ts';

/**
 * The abort reason for a container that was torn down to stop the reader's endless loop. This doesn't count
 * as a failure, so the next Run starts another.
 */
const READERS_LOOP = 'loop';

/** Gets a WebContainer ready for the next Run. One that the reader has chosen needs no test. */
export async function prepareContainer(runtimes: Runtimes): Promise<void> {
  if (runtimes.kind.peek() !== 'webcontainer') return tryContainer(runtimes);
  // If the boot fails, Run says why.
  await containerOf(runtimes)
    .boot(runtimes.choice)
    .catch(() => {});
}

/**
 * Boots and tests a WebContainer, once per page and again after an endless loop. Never rejects: the outcome
 * only appears in the "Runs in" menu.
 */
export async function tryContainer(runtimes: Runtimes): Promise<void> {
  const { automatic, sandbox } = runtimes;
  if (automatic.peek() !== 'untried' || runtimes.kind.peek() !== 'automatic') return;
  automatic.value = 'trying';
  if (await hasStrayCookie()) {
    automatic.value = 'unavailable';
    return;
  }
  const health = new AbortController();
  health.signal.addEventListener('abort', () => {
    const hasFailed = health.signal.reason !== READERS_LOOP;
    automatic.value = hasFailed ? 'failed' : 'untried';
    if (hasFailed) rememberFailure();
    freeUnlessClaimed(runtimes);
  });
  followContainer(({ kind }) => kind === 'broken' && health.abort(), health.signal);
  try {
    const container = containerOf(runtimes);
    await container.boot(health.signal);
    await verifyContainer(container, sandbox);
    container.onStuck = () => health.abort(READERS_LOOP);
    if (!health.signal.aborted)
      automatic.value = withFallback(container, sandbox, health, document.runLimitMs);
  } catch (error) {
    console.info('Programs stay in a Web Worker.', error);
    health.abort();
  }
}

/** Whether the cookie that `npm start` sets is left over, and a different server is now at this address. */
async function hasStrayCookie(): Promise<boolean> {
  if (!document.cookie.includes(START_MARK)) return false;
  const response = await fetch(location.href, { method: 'HEAD', cache: 'no-store' }).catch(() => undefined);
  return !response?.headers.has(START_MARK);
}
