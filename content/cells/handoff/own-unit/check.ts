import type { TraceEvent } from '#engine';
import type { CheckResult } from '../../../../src/explain/exercise/checks.ts';

/** OwnUnit scores in MiB, and after normalizing the biggest node has 100 and the others their share of it. */
export function check(events: readonly TraceEvent[]): readonly CheckResult[] {
  const failed = events.find((event) => event.kind === 'cycle.failed');
  const scored = events.find((event) => event.kind === 'nodes.scored');
  const own = scored?.data.plugins.find(({ plugin }) => plugin === 'OwnUnit');
  if (failed || !scored || !own) {
    const why = failed
      ? `The Pod wasn't scheduled: ${failed.data.message.replace(/\.?$/, '.')}`
      : "There's no score from OwnUnit.";
    return [
      { passed: false, words: `${why} After normalizeScore, every score has to be between 0 and 100.` },
    ];
  }
  const bySize = own.raw.map((raw, index) => ({ raw, normalized: own.normalized[index] ?? 0 }));
  bySize.sort((a, b) => a.raw - b.raw);
  const [small, medium, big] = bySize.map(({ normalized }) => normalized);
  const most = bySize.at(-1)?.raw;
  const inMib = bySize[0]?.raw === 4096 && most === 32768;
  return [
    {
      passed: inMib,
      words: inMib
        ? 'The score function still returns MiB.'
        : `The big node has 32768 MiB, but the score function returned ${most}. Leave that function as it was, and scale the numbers in normalizeScore.`,
    },
    {
      passed: big === 100 && medium === 25 && small === 12,
      words:
        big === 100 && medium === 25 && small === 12
          ? 'The big node gets 100 points, and the others get 25 and 12.'
          : big === small
            ? `All nodes get ${big} points, so their sizes make no difference anymore.`
            : (big ?? 0) < (small ?? 0)
              ? `The small node gets ${small} points, and the big one gets ${big}. It should be the other way around.`
              : `The nodes get ${small}, ${medium} and ${big} points. The biggest node should get 100, no matter how big it is.`,
      outcome: 'the biggest node gets **100 points**, and the others get 25 and 12.',
    },
  ];
}
