/**
 * Tests that after a control moves, a close-up replays from where the old and new runs differ. The goal's
 * result is only shown once `hasEnded` is true.
 */
import { signal } from '@preact/signals';
import { expect, test } from 'vitest';
import type { Display } from '../../../../src/browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../../../src/browser/pictures/close-ups/close-up.ts';
import { createPlayback } from '../../../../src/browser/pictures/close-ups/playback.ts';
import { closeUp } from '../../../../src/browser/pictures/close-ups/steps/runc.tsx';
import { play } from './play.ts';

async function playbackOf({ reducesMotion = false } = {}) {
  let next: ((now: number) => void) | undefined;
  const display: Display = {
    nextFrame(draw) {
      next = draw;
      return () => (next = undefined);
    },
    prefersReducedMotion: () => reducesMotion,
  };
  const scene = signal((await play(closeUp)).scene);
  const playback = createPlayback(closeUp as CloseUp, scene, display);
  const stop = (): string | undefined => playback.clock.stops.value[playback.clock.time.value]?.name;
  const wait = (milliseconds: number): void => {
    for (const now of [0, milliseconds]) next?.(now);
  };
  return { scene, playback, stop, wait };
}

test.each([
  [{ memory: '64Mi' }, 'Process', 'Start'],
  [{ image: 'busybox' }, 'Namespaces', 'Start'],
  [{ command: ['ngnix'] }, 'Privileges', 'Error'],
])(
  'after the change %j, playback restarts at “%s”, and reaches “%s” within two seconds',
  async (settings, from, to) => {
    const { scene, playback, stop, wait } = await playbackOf();
    scene.value = (await play(closeUp, settings)).scene;
    expect([stop(), playback.hasEnded.value]).toEqual([from, false]);
    wait(2_000);
    expect([stop(), playback.hasEnded.value]).toEqual([to, true]);
    playback.clock.seek(0);
    expect(playback.hasEnded.value, 'going back keeps the verdict').toBe(true);
  },
);

test('playback starts at the first stop, and an identical run doesn’t move the clock', async () => {
  const { scene, playback, stop, wait } = await playbackOf();
  expect(playback.clock.time.value).toBe(0);
  playback.clock.seek(1);
  scene.value = (await play(closeUp)).scene;
  expect(stop()).toBe('cgroup');
  playback.finish();
  wait(2_000);
  expect(stop()).toBe('Start');
});

test('with reduced motion, playback jumps to the result', async () => {
  const { scene, playback, stop } = await playbackOf({ reducesMotion: true });
  scene.value = (await play(closeUp, { command: ['ngnix'] })).scene;
  expect([stop(), playback.hasEnded.value]).toEqual(['Error', true]);
});
