import { describe, expect, test } from 'vitest';
import { type Clock, createClock, type Stop } from '../../../src/browser/pictures/clock/clock.ts';

const stops: Stop[] = [
  { name: 'Sent' },
  { name: 'Checked', seconds: 2 },
  { name: 'Stored', seconds: 4 },
  { name: 'Running', isMissed: true },
];

/**
 * Returns a clock at its first stop, and a function that draws the frame at `seconds` and returns the clock's
 * position, in stops.
 */
function start(isReduced = false, restSeconds = 0): [Clock, (seconds: number) => number] {
  let draw: ((now: number) => void) | undefined;
  const nextFrame = (next: typeof draw) => {
    draw = next;
    return () => (draw = undefined);
  };
  const clock = createClock(stops, {
    restSeconds,
    display: { nextFrame, prefersReducedMotion: () => isReduced },
  });
  clock.seek(0);
  return [
    clock,
    (seconds) => {
      draw?.(seconds * 1000);
      return clock.time.value;
    },
  ];
}

describe('the clock', () => {
  test('starts at the last stop that the run reached', () => {
    expect(createClock(stops).time.value).toBe(2);
  });

  test('on autoplay, only reports isPlaying after its first move', () => {
    const [clock, timeAfter] = start(false, 1);
    clock.autoplay();
    const states = [0, 0.5, 2, 3.5, 60].map((seconds) => [timeAfter(seconds), clock.isPlaying.value]);
    expect(states).toEqual([
      [0, false],
      [0, false],
      [0.5, false],
      [1, true],
      [2, false],
    ]);
  });

  test('plays each move for its duration, pauses at each stop, and doesn’t loop', () => {
    const [clock, timeAfter] = start(false, 1);
    clock.play();
    expect([0, 1, 2, 3.5, 5, 8, 60].map(timeAfter)).toEqual([0, 0, 0.5, 1, 1.25, 2, 2]);
    expect(clock.isPlaying.value).toBe(false);
  });

  test('jumps from stop to stop with reduced motion', () => {
    const [clock, timeAfter] = start(true);
    clock.play();
    expect([0, 0.9, 1.1, 2.9, 3.1].map(timeAfter)).toEqual([0, 0, 1, 1, 2]);
    clock.seek(0.7);
    expect(clock.time.value).toBe(1);
    clock.goTo(0);
    expect(clock.time.value).toBe(0);
  });

  test('goes to a stop within two seconds, but never to one that the run didn’t reach', () => {
    const [clock, timeAfter] = start();
    clock.goTo(3);
    expect([0, 0.3, 2].map(timeAfter)).toEqual([0, 0.5, 2]);
  });

  test('holds its position when paused, and restarts when played from the end', () => {
    const [clock, timeAfter] = start();
    clock.play();
    [0, 1].forEach(timeAfter);
    clock.pause();
    expect(timeAfter(5)).toBe(0.5);
    clock.load(stops);
    clock.play();
    expect(clock.time.value).toBe(0);
  });
});
