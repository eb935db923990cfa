/**
 * The story plays a run in slow motion, as beats that come one after another, so that a cause moves before its effect.
 * There are three kinds of time: the run's microseconds, the story's seconds, and a scene's stops, one for each beat.
 */
import type { Stop } from '../../clock/clock.ts';
import { between, clamp, mix } from '../../clock/motion.ts';

export interface Beat {
  /** What moves: a word, or an object of the story, such as a write. */
  readonly key: unknown;
  /** The name of the stop at its end. */
  readonly name: string;
  readonly seconds: number;
  /** The run's time at its end. By default, that time stands still. */
  readonly at?: number | undefined;
  /** Only its own scene plays it. */
  readonly isEpilogue?: boolean;
  /** It keeps its length in fast motion. */
  readonly isUnhurried?: boolean;
}

interface PlacedBeat extends Beat {
  readonly scene: string;
  /** The scenes that play it in fast motion: the title, and an earlier scene that runs on. */
  readonly fastIn: readonly string[];
  /** In the story's seconds. */
  readonly sceneStart: number;
  readonly start: number;
  readonly end: number;
  /** In the run's microseconds. */
  readonly from: number;
  readonly to: number;
}

export type Timeline = readonly PlacedBeat[];

/** Each scene waits for the camera before its first beat. */
const SETTLE_SECONDS = 0.8;
/** Pods move together, one after another, if the run has them this close. */
export const TOGETHER_MICROS = 150_000;

const FAST_MOTION = 0.2;

export interface Act {
  readonly id: string;
  readonly beats: readonly Beat[];
  /** After its own beats, it plays the rest of the story. */
  readonly runsOn?: boolean;
}

export function timelineOf(scenes: readonly Act[]): Timeline {
  const timeline: PlacedBeat[] = [];
  let fastIn = ['title'];
  for (const { id, beats, runsOn } of scenes) {
    const sceneStart = timeline.at(-1)?.end ?? 0;
    for (const beat of beats) {
      const { end = 0, to: from = 0 } = timeline.at(-1) ?? {};
      const start = Math.max(end, sceneStart + SETTLE_SECONDS);
      timeline.push({
        ...beat,
        scene: id,
        fastIn: beat.isEpilogue ? [] : fastIn,
        sceneStart,
        start,
        end: start + beat.seconds,
        from,
        to: Math.max(from, beat.at ?? 0),
      });
    }
    if (runsOn) fastIn = [...fastIn, id];
  }
  return timeline;
}

const beatsIn = (timeline: Timeline, scene: string): Timeline =>
  timeline.filter((beat) => beat.scene === scene || beat.fastIn.includes(scene));

/** The poster has no beats. It shows the end. */
export function stopsOf(timeline: Timeline, scene: string): Stop[] {
  const beats = beatsIn(timeline, scene);
  const stops = beats.map(({ name, end, fastIn, isUnhurried }, index) => ({
    name,
    seconds:
      (end - (beats[index - 1]?.end ?? beats[0]?.sceneStart ?? 0)) *
      (fastIn.includes(scene) && !isUnhurried ? FAST_MOTION : 1),
  }));
  return [{ name: 'Start' }, ...stops];
}

/** The stop at the end of a beat, or the scene's last stop if it doesn't have that beat. */
export function stopAfter(timeline: Timeline, scene: string, key: unknown): number {
  const beats = beatsIn(timeline, scene);
  return beats.findIndex((beat) => beat.key === key) + 1 || beats.length;
}

/** The stop before the first of these beats, or the scene's start if it has none of them. */
export const stopBefore = (timeline: Timeline, scene: string, keys: readonly unknown[]): number =>
  Math.max(
    0,
    beatsIn(timeline, scene).findIndex(({ key }) => keys.includes(key)),
  );

/** One instant of the story. */
export interface Instant {
  /** The run's time. */
  readonly now: number;
  /** The scene whose beat is playing. In fast motion, that isn't the scene on the screen. */
  readonly playing: string | undefined;
  /** How far a beat has come. Without a beat of its own, a thing that happened `at` some time moves just before it. */
  share(key: unknown, at?: number, seconds?: number): number;
  /** The same for one of several Pods, which did this at `times`. They share the beat if they're close to it. */
  shareAmong(key: unknown, times: readonly (number | undefined)[], index: number): number;
  /** Whether a beat belongs to the scene on the screen. All do on the poster. */
  isShown(key: unknown): boolean;
}

export function instantOf(timeline: Timeline, scene: string, time: number): Instant {
  const beats = beatsIn(timeline, scene);
  const stop = clamp(Math.ceil(time), 1, beats.length);
  const current = beats[stop - 1];
  const seconds = current
    ? mix(beats[stop - 2]?.end ?? current.sceneStart, current.end, clamp(time - stop + 1))
    : Number.POSITIVE_INFINITY;
  const byKey = new Map(timeline.map((beat) => [beat.key, beat]));
  const progress = ({ start, end }: PlacedBeat): number =>
    seconds > end - 1e-6 ? 1 : between(seconds, start, end);

  function arrival(at: number | undefined, duration = 0.6): number {
    const beat = at === undefined ? undefined : timeline.find(({ to }) => to >= at);
    if (!beat || at === undefined) return 0;
    const end = mix(beat.start, beat.end, beat.to > beat.from ? between(at, beat.from, beat.to) : 1);
    // Nothing is left halfway at the end of a scene.
    return progress({ ...beat, start: Math.max(beat.sceneStart, end - duration), end });
  }

  return {
    now: current ? Math.floor(mix(current.from, current.to, progress(current))) : (timeline.at(-1)?.to ?? 0),
    playing: current?.scene,
    share(key, at, duration) {
      const beat = byKey.get(key);
      return beat ? progress(beat) : arrival(at, duration);
    },
    shareAmong(key, times, index) {
      const [beat, at] = [byKey.get(key), times[index]];
      const isClose = (other: number | undefined): other is number =>
        beat !== undefined && other !== undefined && other <= beat.to + TOGETHER_MICROS;
      if (!beat || !isClose(at)) return arrival(at, beat?.seconds);
      const close = times.filter(isClose);
      const [first, last] = [Math.min(...close), Math.max(...close)];
      if (first === last) return progress(beat);
      const delay = 0.22 * between(at, first, last);
      return progress(beat) >= 1 ? 1 : between(progress(beat), delay, delay + 0.78);
    },
    isShown: (key) => (current ? beats : timeline).some((beat) => beat.key === key),
  };
}
