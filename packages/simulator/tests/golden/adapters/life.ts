/**
 * Compares the engine with recordings of a running Pod's life, such as rollouts and deletions. Given the same
 * actions, the engine must make the same changes in the same order.
 */
import type { Adapter, Comparison } from '../adapter.ts';
import { firstDifference } from '../difference.ts';
import { compareChanges, compareOrder, compareRequests } from './life/compare.ts';
import { play } from './life/playback.ts';
import { isRecording, type RecordedRun, type Recording } from './life/recording.ts';

type Aspect = (runs: readonly RecordedRun[], played: RecordedRun) => Comparison;

/**
 * How many seeds to try. The recorded runs may all have resolved a race the same way by chance, so it's
 * enough if one seed passes all comparisons.
 */
const SEEDS = 5;

export const life: Adapter = {
  set: 'life',
  reads: isRecording,
  *cases(content) {
    const recording = content as Recording;
    const hasRequests = recording.actions.some((action) => 'request' in action);
    const aspects = {
      changes: compareChanges,
      order: compareOrder,
      ...(hasRequests && { requests: compareRequests }),
    };
    let matching: Promise<RecordedRun> | undefined;
    for (const [name, compare] of Object.entries(aspects))
      yield {
        topic: `life-${recording.name}`,
        name,
        compare: async () =>
          compare(recording.runs, await (matching ??= findMatchingRun(recording, Object.values(aspects)))),
      };
  },
};

/** Plays the scenario with each seed. Returns the first run that matches, or else the last one. */
async function findMatchingRun(recording: Recording, aspects: readonly Aspect[]): Promise<RecordedRun> {
  for (let seed = 1; ; seed++) {
    const played = await play(recording, seed);
    const comparisons = aspects.map((compare) => compare(recording.runs, played));
    if (seed === SEEDS || comparisons.every(({ expected, actual }) => !firstDifference(expected, actual)))
      return played;
  }
}
