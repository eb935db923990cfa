/**
 * The story's timeline. It plays a run in slow motion as a sequence of animation steps ("beats"), so that
 * causes come before their effects. Time has three units: the run's simulated microseconds, seconds of
 * playback, and a scene's stops, one for each beat.
 */
import type { Stop } from '../../clock/clock.ts';
import { between, clamp, mix } from '../../clock/motion.ts';

export interface Beat {
  /** Identifies the beat: a string such as 'send', or an object of the story, such as a write. */
  readonly key: unknown;
  /** The name of the stop at its end. */
  readonly name: string;
  readonly seconds: number;
  /** The simulated time at the beat's end. If unset, simulated time stands still during the beat. */
  readonly at?: number | undefined;
  /** Whether the beat only plays in its own scene, and is skipped when another scene fast-forwards. */
  readonly isEpilogue?: boolean;
  /** Whether the beat keeps its full duration when fast-forwarded. */
  readonly isUnhurried?: boolean;
}

interface PlacedBeat extends Beat {
  readonly scene: string;
  /** The scenes that fast-forward through this beat: the title, and any earlier scene with `runsOn`. */
  readonly fastIn: readonly string[];
  /** When the beat's scene starts, in seconds of playback, like `start` and `end`. */
  readonly sceneStart: number;
  readonly start: number;
  readonly end: number;
  /** `from` and `to` are the simulated time that the beat covers, in microseconds. */
  readonly from: number;
  readonly to: number;
}

export type Timeline = readonly PlacedBeat[];

/** The delay before a scene's first beat, which gives the camera time to arrive. */
const SETTLE_SECONDS = 0.8;
/** Other Pods join a beat, slightly staggered, if their events are at most this long after it. */
export const TOGETHER_MICROS = 150_000;

const FAST_MOTION = 0.2;

export interface SceneBeats {
  readonly id: string;
  readonly beats: readonly Beat[];
  /** Whether the scene fast-forwards through the rest of the story after its own beats. */
  readonly runsOn?: boolean;
}

export function buildTimeline(scenes: readonly SceneBeats[]): Timeline {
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

/** Returns a scene's stops: "Start", and then one per beat. The final summary (`poster`) has no beats. */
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
  /** The simulated time, in microseconds. */
  readonly now: number;
  /** The scene whose beat is playing. In fast motion, that isn't the scene on the screen. */
  readonly playing: string | undefined;
  /**
   * Returns a beat's progress, from 0 to 1. If no beat has this key, the progress runs over the `seconds` of
   * playback before the simulated time `at`.
   */
  share(key: unknown, at?: number, seconds?: number): number;
  /**
   * Like `share`, for the Pod at `index` among several whose events happened at `times`. Pods that are close
   * in time move in the same beat.
   */
  shareAmong(key: unknown, times: readonly (number | undefined)[], index: number): number;
  /** Whether a beat belongs to the scene on the screen. In the final summary, all beats do. */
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
    // Start no earlier than this scene, so that the previous scene doesn't end with something in mid-move.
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
