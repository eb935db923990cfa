/** Plays one seed of a mystery in a worker thread, which can be stopped even while the simulation is busy. */
import { parentPort } from 'node:worker_threads';
import { type Rehearsal, rehearse } from '../core/rehearse.ts';
import type { Variant } from '../core/variant.ts';

export type Played = Omit<Rehearsal, 'untilSymptom'>;
export type Report = { readonly stage: string } | { readonly played: Played };

const report = (message: Report): void => parentPort?.postMessage(message);

parentPort?.on('message', async (variant: Variant) => {
  try {
    const { transcript, flaws, rejected } = await rehearse(variant, (stage) => report({ stage }));
    report({ played: { transcript, flaws, rejected } });
  } catch (error) {
    report({ played: { transcript: [], flaws: [(error as Error).message], rejected: [] } });
  }
});
