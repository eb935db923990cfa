import type { BrowserContext } from '@playwright/test';
import type { FrameToWorker } from '../../src/runtime/sandbox/messages.ts';

/**
 * Keeps the sandbox's spare workers from preparing for a run that may never come. They skip their two warm-up
 * simulations, and all but the first only load the engine once a run is waiting for them.
 */
export const skipWarmUp = (context: BrowserContext): Promise<unknown> =>
  context.addInitScript(() => {
    const isSandbox = window !== top && origin === 'null';
    if (!isSandbox) return;
    let workers = 0;
    window.Worker = class extends Worker {
      constructor(address: string | URL, options?: WorkerOptions) {
        super(address, options);
        const post = this.postMessage.bind(this);
        post({ type: 'wanted' } satisfies FrameToWorker);
        // The sandbox only reports that it's ready once its first worker has the engine.
        if (++workers === 1) return;
        let want = (): void => {};
        const wanted = new Promise<void>((resolve) => (want = resolve));
        this.postMessage = (message: FrameToWorker) => {
          if (message.type === 'wanted') want();
          else if (message.type === 'engine') wanted.then(() => post(message));
          else post(message);
        };
      }
    };
  });
