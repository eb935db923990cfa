/** Draws each honest repair in its puzzle's picture and in the day's replay, and checks what they say. */

import type { Pod } from '@one-pod/simulator/api/generated/core-v1.ts';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { describe, expect, test } from 'vitest';
import { between } from '../../../src/browser/pictures/clock/motion.ts';
import { StopPicture } from '../../../src/browser/pictures/first-day/fault-player.tsx';
import {
  buildBookStops,
  buildPuzzleStop,
  type PuzzleStop,
} from '../../../src/browser/pictures/first-day/puzzle-stops.ts';
import { buildReplayScript } from '../../../src/browser/pictures/first-day/replay-script.ts';
import { GATES } from '../../../src/browser/pictures/world/layout.ts';
import { buildFilm } from '../../../src/browser/pictures/world/run/film.ts';
import { originalAt } from '../../../src/browser/pictures/world/story/control-plane.ts';
import { instantOf } from '../../../src/browser/pictures/world/story/timeline.ts';
import { World } from '../../../src/browser/pictures/world/story/world.tsx';
import { STOPPING_DISTANCE } from '../../../src/browser/pictures/world/traffic.ts';
import { INTRANET } from '../../../src/explain/first-day/faults.ts';
import { cutToOpening } from '../../../src/explain/first-day/opening-commands.ts';
import { IMAGE } from '../../../src/explain/first-day/progress.ts';
import { FIRST_DAY_KEY, puzzles } from '../../../src/explain/first-day/puzzles.ts';
import { withBookRepairs } from '../../../src/explain/first-day/repairs.ts';
import { readPodLife } from '../../../src/explain/questions/pod-life.ts';
import type { Run } from '../../../src/explain/questions/run.ts';
import { runAtBuild } from '../../../src/generator/programs/prerender.ts';
import { prerenderPuzzle } from '../../../src/generator/stills/still-puzzle.ts';
import { attempts, folders, inSpec, pod } from '../../explain/first-day/attempts.ts';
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
  { 'Rule 1': /house-rules finds no runAsUser or runAsNonRoot, and rejects intranet/ },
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

test.for([
  ['waiting', 'the new name in the webhook', 'from the ConfigMap company-certs-v2.'],
  ['waiting', 'a copy in a Secret', 'from the Secret ca.'],
  ['waiting', 'a copy in an annotation', 'from the Pod’s annotations.'],
  ['waiting', 'too little memory for a sandbox', 'The sandbox is still missing: ContainerCreating.'],
  ['image', 'all the Secrets', 'With the Secret company-registry, containerd'],
  ['crash', 'two folders, with /var/run', 'intranet can write to /var/cache/nginx and /var/run'],
  ['crash', 'a configuration that writes to /tmp', 'intranet reads your /etc/nginx/nginx.conf'],
] as const)('the picture of %s with %s says “%s”', { tags: ['slow'] }, async ([puzzle, title, caption]) => {
  const { edits = [] } = attempts.find((each) => each.title === title) ?? {};
  const stop = await buildPuzzleStop(indexOf(puzzle), await run(cardAt(puzzle, ...edits)), '');
  expect(captionOf(stop)).toContain(caption);
});

test('the replay follows nginx and the login that worked, and pauses at the gates that refused', {
  tags: ['slow'],
}, async () => {
  const text = cardAt(
    'image',
    inSpec('imagePullSecrets: [{ name: intranet-registry }, { name: company-registry }]'),
    ...folders('/var/cache/nginx', '/run'),
    pod('containers:', `$&\n  - { name: helper, image: ${IMAGE}, command: [sleep, infinity] }`),
  );
  const { story, pauses } = await buildReplayScript(await run(text));
  expect(story.main).toMatchObject({ name: 'intranet', pull: { failed: false } });
  expect(pauses.slice(-2).map(({ stop }) => stop.scene.facts)).toMatchObject([
    { container: 'intranet', secret: 'company-registry' },
    { container: 'intranet' },
  ]);
  const beats = story.timeline.filter(({ scene }) => scene === 'check');
  const places = pauses.slice(1, 3).map(({ seconds }) => {
    const index = beats.findIndex(({ end }) => end > seconds);
    const time =
      index + between(seconds, beats[index - 1]?.end ?? beats[0]?.sceneStart ?? 0, beats[index]?.end ?? 0);
    return originalAt(story, instantOf(story.timeline, 'check', time)) + STOPPING_DISTANCE;
  });
  expect(places).toEqual([expect.closeTo(GATES[1], -1), expect.closeTo(GATES[4], -1)]);
});

/** What each puzzle's picture has to say about a run that gets through. */
function expectedCaptions(run: Run): RegExp[] {
  const { containers: [app] = [], securityContext } =
    readPodLife(run, INTRANET).last?.spec ?? ({} as Partial<Pod['spec']>);
  const user = app?.securityContext?.runAsUser ?? securityContext?.runAsUser;
  return [
    /and connects\.$|^kubectl’s requests go to the \S+ cluster, at 172\.18\.0\.2\.$/,
    /lets you create intranet in web\.$/,
    /^No check rejects intranet/,
    /^[12] of 4 nodes pass(es)? every filter, and could run intranet/,
    /^The kubelet mounts the volume \S+, with the certificates from the (ConfigMap|Secret|Pod’s) /,
    /gets the image from private\.example\.com|has (this|that) image/,
    new RegExp(`^intranet (can write to|reads your|has your command).* and keeps running as user ${user}`),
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

test('a puzzle’s map opens on what kubectl’s output proves, and doesn’t name the fault', async () => {
  const starts = await Promise.all(puzzles.map((_, index) => prerenderPuzzle(index)));
  const stops = starts.map(([start]) => buildFilm(cutToOpening(start as Run)).stops.at(-1));
  expect(stops.map((stop) => stop?.changes.some(({ isBad }) => isBad))).toEqual([
    true,
    true,
    true,
    false,
    false,
    false,
    false,
  ]);
  expect(stops.slice(3).map((stop) => stop?.changes.at(-1)?.by)).toEqual([
    'kubectl',
    'scheduler',
    'scheduler',
    'scheduler',
  ]);
});
