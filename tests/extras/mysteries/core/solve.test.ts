import { fewUnlessSoak, isSoak, slowUnless } from '@one-pod/simulator/internal/tests/soak.ts';
import { describe, expect, test, vi } from 'vitest';
import { host } from '#engine';
import { playtestMystery } from '../../../../src/extras/mysteries/core/playtest.ts';
import { difficulties, topics } from '../../../../src/extras/mysteries/core/topics.ts';
import {
  buildVariant,
  type MysteryVariant,
  seedsToCover,
} from '../../../../src/extras/mysteries/core/variant.ts';
import { bookMystery, mysteryIds } from './book-mysteries.ts';
import { drawCause } from './picture.ts';

const seeds = [1, 2, 3];

/** For each mystery, the causes (numbered from 1) whose solution has no picture, with the reason. */
const withoutPicture: Readonly<Record<string, readonly number[]>> = {
  'bad-address': [2, 3], // The lookup never reaches CoreDNS.
  'half-the-time': [1, 2, 3], // The lookup never reaches CoreDNS.
  'keeps-coming-back': [2, 3], // Step 26 doesn't draw DaemonSets or Jobs.
  'lost-files': [1, 3], // No picture shows a mount path, or what an init container does.
  'missing-agent': [1, 2], // There's no Pod for the scheduler to filter.
  'no-report': [1, 2, 3], // No picture shows a CronJob.
  'no-scaling': [1, 2, 3], // No picture shows an autoscaler.
  'not-ready': [1], // No picture shows a stopped containerd.
  'now-and-then': [3], // The picture doesn't treat a 403 as a failure.
  'old-version': [1, 2], // The Pod runs, from the wrong file.
  refused: [1, 2, 3], // There's no connection to draw.
  'scale-ignored': [3], // No controller acts.
  'still-terminating': [1, 2], // The finalizer isn't on a Pod.
  'stuck-rollout': [3], // A paused Deployment changes no Pod.
  'wont-drain': [1, 2], // A refused eviction deletes nothing.
};

/** Text that the picture must contain, which proves that it shows the fault and not a healthy run. */
const expectedFaultText: Readonly<Record<string, RegExp>> = {
  'bad-address': /CoreDNS finds no address/,
  'lost-files': /No container mounts the volume data/,
  'never-placed': /The scheduler hasn’t looked at|kube-scheduler:v1.63.4: not found/,
  'never-up': /The liveness probe ends every container|answers requests, but its liveness probe fails/,
  'no-color': /(couldn't find key|not found).*can’t prepare the container/,
  'no-image': /the pull fails|pull policy of Never/,
  'no-last-words': /exits with 137|LimitRanger request/,
  'no-logs': /logs is refused|Authorization error/,
  'timed-out': /the connection is dropped/,
};

const withoutWrongFixes = (variant: MysteryVariant): MysteryVariant => ({
  ...variant,
  causes: variant.causes.map((cause) => ({ ...cause, wrongFix: [], cheats: [] })),
});

describe.each(mysteryIds)('the mystery %s', (id) => {
  const mystery = bookMystery(id);

  test('has two or three fully specified causes, and lists at least one cheat', () => {
    expect(mystery.kubeSystem).toBe(true);
    expect([2, 3]).toContain(seedsToCover(mystery));
    expect(mystery.causes.flatMap(({ cheats = [] }) => cheats)).not.toEqual([]);
    for (const { hints, step, find, wrongFix } of mystery.causes) {
      expect(Math.min(hints.length, step ?? 0, find.length, wrongFix.length)).toBeGreaterThan(0);
      expect(find.filter(({ shows }) => !shows)).toEqual([]);
    }
  });

  for (const seed of fewUnlessSoak(seeds, seedsToCover(mystery)))
    test(
      `passes its playtest and draws its cause, with seed ${seed}`,
      slowUnless(seed === 1 && id === 'no-image'),
      async () => {
        const variant = buildVariant(mystery, seed);
        const note = vi.spyOn(host, 'note').mockClear();
        // Each wrong fix needs a cluster of its own, so only a soak run tries those of the later seeds.
        const tried = isSoak || seed === 1 ? variant : withoutWrongFixes(variant);
        const { flaws, untilSymptom } = await playtestMystery(tried);
        expect(flaws).toEqual([]);
        expect(note).not.toHaveBeenCalled();

        const hasPicture = !withoutPicture[id]?.includes(((seed - 1) % seedsToCover(mystery)) + 1);
        for (const index of variant.causes.keys()) {
          const picture = await drawCause(variant, index, index === 0 ? untilSymptom : undefined);
          expect(picture !== undefined, `fault ${index + 1} has a picture`).toBe(hasPicture);
          if (!picture) continue;
          expect(picture.html).not.toContain('close-up-empty');
          expect(picture.text).toMatch(expectedFaultText[id] ?? /./);
        }
      },
    );
});

test('the mysteries cover every topic, every difficulty, and steps 24 to 29', () => {
  const all = mysteryIds.map(bookMystery);
  expect(new Set(all.map(({ title }) => title)).size).toBe(36);
  expect(new Set(all.map(({ topic }) => topic))).toEqual(new Set(topics));
  expect(new Set(all.map(({ difficulty }) => difficulty))).toEqual(new Set(difficulties));
  expect(all.flatMap(({ causes }) => causes.map(({ step }) => step))).toEqual(
    expect.arrayContaining([24, 25, 26, 27, 28, 29]),
  );
  expect(all.filter(({ last }) => last).map((mystery) => buildVariant(mystery, 1).causes.length)).toEqual([
    3,
  ]);
});
