/** Playtests a mystery's variants in a worker thread, with the same time limit as in the browser. */
import { Worker } from 'node:worker_threads';
import { UserError } from '../../../cli/user-error.ts';
import { MYSTERY_TIMEOUT_MS, TOO_MUCH_WORK } from '../core/limits.ts';
import type { MysteryVariant } from '../core/variant.ts';
import type { PlayMessage, PlayResult } from './thread.ts';

export const startThread = (): Worker => new Worker(new URL('./thread.ts', import.meta.url));

/**
 * Plays one variant in the thread. Rejects with a UserError if a stage takes too long. The thread is then
 * still busy, so terminate it.
 */
export function playInThread(
  thread: Worker,
  variant: MysteryVariant,
  onStage: (stage: string) => void,
  timeoutMs: number = MYSTERY_TIMEOUT_MS,
): Promise<PlayResult> {
  let timer: NodeJS.Timeout | undefined;
  let stage = 'starting';
  return new Promise<PlayResult>((resolve, reject) => {
    const stop = (why: string): void =>
      reject(new UserError(`Seed ${variant.seed} ${why} while ${stage}. ${TOO_MUCH_WORK}`));
    thread.on('error', (error: NodeJS.ErrnoException) =>
      error.code === 'ERR_WORKER_OUT_OF_MEMORY' ? stop('ran out of memory') : reject(error),
    );
    thread.on('message', (report: PlayMessage) => {
      if ('played' in report) return resolve(report.played);
      stage = report.stage;
      onStage(stage);
      clearTimeout(timer);
      timer = setTimeout(() => stop(`was stopped after ${timeoutMs / 1000} seconds`), timeoutMs);
    });
    thread.postMessage(variant);
  }).finally(() => {
    clearTimeout(timer);
    thread.removeAllListeners('message').removeAllListeners('error');
  });
}
