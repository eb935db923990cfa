/**
 * Plays a run as a series of beats, each of which animates one event. The run's clock advances between beats,
 * and pauses during them.
 */
import { between, clamp, mix } from '../../../clock/motion.ts';
import type { Stop } from '../../close-up.ts';

export interface Beat {
  /** When the event happened in the run, in ms. */
  readonly at: number;
  /** The duration of the event's animation. */
  readonly seconds: number;
}

/** Defines a stop (keyframe) by the beat that it ends with. If `last` is undefined, the stop is left out. */
export interface StopBoundary<Kind extends Beat> extends Pick<Stop, 'name' | 'caption'> {
  readonly last: Kind | undefined;
}

export interface StopWithBeats<Kind extends Beat> extends Stop {
  readonly beats: readonly Kind[];
}

/** A beat that has begun. `share` is its progress, from 0 to 1. */
export type PlayedBeat<Kind extends Beat> = Kind & { readonly share: number };

const RUN_MS_PER_SECOND = 15_000;
const LONGEST_SCENE_SECONDS = 7;

/** Returns the seconds of animation for the gap between two times in the run. */
const gapSeconds = (from: number, to: number): number => Math.min(3, (to - from) / RUN_MS_PER_SECOND);

const lengthOf = (beats: readonly Beat[], from: number): number =>
  beats.reduce(
    (sum, { at, seconds }, index) => sum + gapSeconds(beats[index - 1]?.at ?? from, at) + seconds,
    0,
  );

export function groupBeatsIntoStops<Kind extends Beat>(
  beats: readonly Kind[],
  cuts: readonly StopBoundary<Kind>[],
): StopWithBeats<Kind>[] {
  return cuts
    .flatMap(({ last, ...stop }) => (last ? [{ stop, end: beats.indexOf(last) + 1 }] : []))
    .sort((a, b) => a.end - b.end)
    .filter(({ end }, index, all) => end !== all[index - 1]?.end)
    .map(({ stop, end }, index, all) => {
      const start = all[index - 1]?.end ?? 0;
      const stopBeats = beats.slice(start, end);
      const seconds = clamp(lengthOf(stopBeats, beats[start - 1]?.at ?? 0), 1, LONGEST_SCENE_SECONDS);
      return { ...stop, beats: stopBeats, shows: stopBeats, seconds };
    });
}

/** Returns the beats that have begun by the animation's `time`, and the matching time in the run (`now`). */
export function playedAt<Kind extends Beat>(
  scenes: readonly StopWithBeats<Kind>[],
  time: number,
): { readonly now: number; readonly played: readonly PlayedBeat<Kind>[] } {
  const stop = Math.floor(time);
  const played = scenes
    .slice(0, stop + 1)
    .flatMap(({ beats }) => beats.map((beat) => ({ ...beat, share: 1 })));
  const next = scenes[stop + 1]?.beats ?? [];
  let now = played.at(-1)?.at ?? 0;
  let left = (time - stop) * lengthOf(next, now);
  for (const beat of next) {
    const wait = gapSeconds(now, beat.at);
    if (left <= wait) return { now: wait > 0 ? mix(now, beat.at, left / wait) : now, played };
    now = beat.at;
    played.push({ ...beat, share: between(left - wait, 0, beat.seconds) });
    left -= wait + beat.seconds;
    if (left <= 0) break;
  }
  return { now, played };
}

export const beatsOfKind = <Any extends { readonly kind: string }, Kind extends Any['kind']>(
  beats: readonly Any[],
  kind: Kind,
): (Any & { readonly kind: Kind })[] =>
  beats.filter((beat): beat is Any & { kind: Kind } => beat.kind === kind);
