/** golden/life: part two's steps. The engine performs the same actions, and has to do the same things in the same order. */
import type { Adapter, Comparison } from '../adapter.ts';
import { firstDifference } from '../difference.ts';
import { compareChanges, compareOrder, compareRequests } from './life/compare.ts';
import { play } from './life/playback.ts';
import { isRecording, type RecordedRun, type Recording } from './life/recording.ts';

type Aspect = (runs: readonly RecordedRun[], played: RecordedRun) => Comparison;

/** The real runs may agree on a race by chance, so one of this many seeds has to match in every aspect at once. */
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
          compare(recording.runs, await (matching ??= matchingRun(recording, Object.values(aspects)))),
      };
  },
};

/** The first run that matches, or else the last one. */
async function matchingRun(recording: Recording, aspects: readonly Aspect[]): Promise<RecordedRun> {
  for (let seed = 1; ; seed++) {
    const played = await play(recording, seed);
    const comparisons = aspects.map((compare) => compare(recording.runs, played));
    if (seed === SEEDS || comparisons.every(({ expected, actual }) => !firstDifference(expected, actual)))
      return played;
  }
}
