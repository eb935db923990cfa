import { expect, test } from 'vitest';
import { probesOf } from '../../../src/browser/pictures/world/story/beats.ts';
import type { StoryContainer } from '../../../src/explain/story/story.ts';

test.each([
  [[], []],
  [[true, true], [0]],
  [
    [false, false, true, false, true],
    [0, 2],
  ],
  [
    [true, false, false, true],
    [0, 1],
  ],
])('given the probe results %j, probesOf returns those at the indexes %j', (results, shown) => {
  const probes = results.map((passed, at) => ({ at, passed, probe: 'readiness' as const }));
  const container = { probes } as Partial<StoryContainer> as StoryContainer;
  expect(probesOf(container).map(({ at }) => at)).toEqual(shown);
});
