/** Draws each honest repair in its puzzle's picture and in the day's replay, and checks what they say. */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { StopPicture } from '../../../src/browser/pictures/first-day/fault-player.tsx';
import {
  buildBookStops,
  buildPuzzleStop,
  type PuzzleStop,
} from '../../../src/browser/pictures/first-day/puzzle-stops.ts';
import { buildReplayScript } from '../../../src/browser/pictures/first-day/replay-script.ts';
import { World } from '../../../src/browser/pictures/world/story/world.tsx';
import { INTRANET } from '../../../src/explain/first-day/faults.ts';
import { FIRST_DAY_KEY, puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { withBookRepairs } from '../../../src/explain/first-day/repairs.ts';
import { readPodLife } from '../../../src/explain/questions/pod-life.ts';
import type { Run } from '../../../src/explain/questions/run.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { prerenderPuzzle } from '../../../src/generator/stills/still-puzzle.ts';
import { attempts } from '../../explain/first-day/attempts.ts';
import { card, cardAt, indexOf, judge } from '../../explain/first-day/card.ts';
import { textOf } from './close-ups/play.ts';

const htmlOf = (stop: PuzzleStop): string => renderToString(h(StopPicture, { stop }));
const captionOf = (stop: PuzzleStop): string =>
  textOf(/class="close-up-caption"[^>]*>(.*?)<\/p>/s.exec(htmlOf(stop))?.[1] ?? '');

async function run(text: string): Promise<Run> {
  const { trace, untraced } = await runAtBuild(`content/cells/${FIRST_DAY_KEY}`, { text });
  return { events: trace, untraced };
}

const faultCaptions: readonly Readonly<Record<string, RegExp>>[] = [
  { 'Wrong CA': /company\.crt from config\.yaml, and hangs up/ },
  { 'In default': /lets you create intranet in web, but not in default/ },
  { 'Rule 1': /house-rules .*rejects intranet/ },
  { Selector: /wrong labels/, CPU: /less than 4\sCPUs/ },
  { Volume: /intranet is stuck: configmap "company-certs" not found/ },
  { 'No login': /without a login, and the pull fails/ },
  { '/var/cache': /write to \/var\/cache\/nginx as user 101/, '/run': /write to \/run as user 101/ },
];

test.for(puzzles)(
  'the book’s way through $id names each reason, in whole labels',
  { tags: ['slow'] },
  async ({ id }) => {
    const index = indexOf(id);
    const stops = await buildBookStops(index, await prerenderPuzzle(index));
    expect(stops.slice(0, -1).map((stop) => [stop.name, captionOf(stop)])).toEqual(
      Object.entries(faultCaptions[index] ?? {}).map(([name, caption]) => [
        name,
        expect.stringMatching(caption),
      ]),
    );
    for (const stop of stops) expect(htmlOf(stop)).not.toMatch(/\w…/);
  },
);

/** What each puzzle's picture has to say about a run that gets through. */
function expectedCaptions(run: Run): RegExp[] {
  const {
    volumes = [],
    containers: [app] = [],
    securityContext,
  } = readPodLife(run, INTRANET).last?.spec ?? ({} as Partial<Pod['spec']>);
  const user = app?.securityContext?.runAsUser ?? securityContext?.runAsUser;
  return [
    /and connects\.$|^kubectl calls the \S+ cluster, at 172\.18\.0\.2\.$/,
    /lets you create intranet in web\.$/,
    /^No check rejects intranet/,
    /^[12] of 4 nodes pass(es)? every filter, and could run intranet/,
    new RegExp(`^intranet’s ${volumes.length} volumes are ready|^First, it waits .* for the volumes`),
    /gets the image from private\.example\.com|has (this|that) image/,
    new RegExp(`keeps running as user ${user}|had loaded|just in time`),
  ];
}

describe.each(attempts.filter(({ isHonest }) => isHonest))(
  '$puzzle: $title',
  { tags: ['slow'] },
  ({ puzzle, edits }) => {
    test('the win’s picture shows this run getting through', async () => {
      const own = await run(cardAt(puzzle, ...edits));
      const index = indexOf(puzzle);
      const stop = await buildPuzzleStop(index, own, 'Your repair');
      expect([stop.name, captionOf(stop)]).toEqual([
        'Your repair',
        expect.stringMatching(expectedCaptions(own)[index] as RegExp),
      ]);
    });

    test('with the book’s later repairs, the replay pauses at all seven places, in order', async () => {
      const own = await run(
        await withBookRepairs(cardAt(puzzle, ...edits), {
          original: card.original,
          count: puzzles.length,
          judge,
        }),
      );
      const { story, pauses } = await buildReplayScript(own);
      expect(pauses.map(({ stop }) => captionOf(stop))).toEqual(
        expectedCaptions(own).map((caption) => expect.stringMatching(caption)),
      );
      for (const [index, { seconds }] of pauses.entries())
        expect(seconds).toBeGreaterThan(pauses[index - 1]?.seconds ?? 0);
      expect(story.pod).toMatchObject({ name: 'intranet', node: readPodLife(own, INTRANET).node });
      for (const { id, state } of story.story.scenes) {
        expect(state).toBe('done');
        expect(renderToString(h(World, { script: story, scene: id, width: 640, height: 600 }))).not.toMatch(
          /NaN|undefined/,
        );
      }
    });
  },
);
