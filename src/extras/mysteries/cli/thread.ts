/** Plays one seed of a mystery in a worker thread, which can be stopped even while the simulation is busy. */
import { parentPort } from 'node:worker_threads';
import { type MysteryPlaytest, playtestMystery } from '../core/playtest.ts';
import type { MysteryVariant } from '../core/variant.ts';

export type PlayResult = Omit<MysteryPlaytest, 'untilSymptom'>;
export type PlayMessage = { readonly stage: string } | { readonly played: PlayResult };

const report = (message: PlayMessage): void => parentPort?.postMessage(message);

parentPort?.on('message', async (variant: MysteryVariant) => {
  try {
    const { transcript, flaws, rejected } = await playtestMystery(variant, (stage) => report({ stage }));
    report({ played: { transcript, flaws, rejected } });
  } catch (error) {
    report({ played: { transcript: [], flaws: [(error as Error).message], rejected: [] } });
  }
});
