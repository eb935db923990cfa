/**
 * The "Automatic" runtime: starts a WebContainer in the background, and uses it for Run if a test gives the
 * same result as in the sandbox.
 */
import { START_MARK } from '../../../../runtime/site-marks.ts';
import { allowRetry, followContainer } from '../../../../runtime/webcontainer/page-container.ts';
import { verifyContainer } from '../../../../runtime/webcontainer/proof.ts';
import { withFallback } from '../../../../runtime/webcontainer/with-fallback.ts';
import { chosenRuntime } from '../../../state/run/chosen-runtime.ts';
import { forgetFailure, rememberFailure } from '../../../state/run/container-failure.ts';
import type { Runtimes } from '../../../state/run/runtimes.ts';
import { bootForAll, containerOf, freeUnlessClaimed } from './container.ts';

/**
 * The abort reason for a container that was torn down to stop the reader's endless loop. This doesn't count
 * as a failure, so the next Run starts another.
 */
const READERS_LOOP = 'loop';

/** Gets a WebContainer ready for the next Run. One that the reader has chosen needs no test. */
export async function prepareContainer(runtimes: Runtimes): Promise<void> {
  if (runtimes.kind.peek() !== 'webcontainer') return tryContainer(runtimes);
  // If the boot fails, Run says why.
  await bootForAll(runtimes, runtimes.choice).catch(() => {});
}

/** Forgets the last failure, so that the page may start a WebContainer again. */
export function clearFailure(runtimes: Runtimes): void {
  forgetFailure();
  allowRetry();
  runtimes.failure.value = undefined;
  if (runtimes.automatic.peek() === 'failed') runtimes.automatic.value = 'untried';
}

export async function retryContainer(runtimes: Runtimes): Promise<void> {
  clearFailure(runtimes);
  // If the reader had chosen WebContainer, its failure switched the page to the sandbox.
  if (runtimes.kind.peek() === 'sandbox') runtimes.choose(chosenRuntime());
  await prepareContainer(runtimes);
}

/**
 * Boots and tests a WebContainer, once per page and again after an endless loop. Never rejects: the outcome
 * is in `runtimes.automatic` and `runtimes.failure`.
 */
export async function tryContainer(runtimes: Runtimes): Promise<void> {
  const [{ automatic }, { sandbox }] = [runtimes, runtimes.runner];
  if (automatic.peek() !== 'untried' || runtimes.kind.peek() !== 'automatic') return;
  automatic.value = 'trying';
  runtimes.failure.value = undefined;
  if (await hasStrayCookie()) {
    automatic.value = 'unavailable';
    return;
  }
  const health = new AbortController();
  let isBoot = true;
  health.signal.addEventListener('abort', () => {
    const { reason } = health.signal;
    const hasFailed = reason !== READERS_LOOP;
    automatic.value = hasFailed ? 'failed' : 'untried';
    if (hasFailed) {
      runtimes.failure.value = reason;
      rememberFailure({ reason, isBoot });
    }
    freeUnlessClaimed(runtimes);
  });
  followContainer((state) => state.kind === 'broken' && health.abort(state.words), health.signal);
  try {
    const container = containerOf(runtimes);
    await container.boot(health.signal);
    isBoot = false;
    await verifyContainer(container, sandbox);
    container.onStuck = () => health.abort(READERS_LOOP);
    if (!health.signal.aborted)
      automatic.value = withFallback(container, sandbox, health, document.runLimitMs);
  } catch (error) {
    console.info('Programs stay in a Web Worker.', error);
    health.abort(
      isBoot ? (error as Error).message : 'The WebContainer gave the wrong result for a test program.',
    );
  }
}

/** Whether the cookie that `npm start` sets is left over, and a different server is now at this address. */
async function hasStrayCookie(): Promise<boolean> {
  if (!document.cookie.includes(START_MARK)) return false;
  const response = await fetch(location.href, { method: 'HEAD', cache: 'no-store' }).catch(() => undefined);
  return !response?.headers.has(START_MARK);
}
