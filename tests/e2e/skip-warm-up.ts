import type { BrowserContext } from '@playwright/test';
import type { FrameToWorker } from '../../src/runtime/sandbox/messages.ts';

/**
 * Keeps the sandbox's spare workers from warming up, which they do by running two simulations while idle. It
 * sends each new worker the `wanted` message, as if a run were already waiting for it.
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
