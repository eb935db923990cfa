import type { BrowserContext } from '@playwright/test';
import type { FrameToWorker } from '../../src/runtime/sandbox/messages.ts';

/**
 * A spare worker of the sandbox runs two simulations while it waits, so that a reader's next run is quick. This tells
 * each new worker that a run already wants it, as a quick press on Run does.
 */
export const skipWarmUp = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    const isSandbox = window !== top && origin === 'null';
    if (!isSandbox) return;
    window.Worker = class extends Worker {
      constructor(address: string | URL, options?: WorkerOptions) {
        super(address, options);
        this.postMessage({ type: 'wanted' } satisfies FrameToWorker);
      }
    };
  });
