/** Plays a run as a series of beats. Before each beat, the run's time passes, and during the beat, it stands still. */
import { between, clamp, mix } from '../../../clock/motion.ts';
import type { Stop } from '../../close-up.ts';

export interface Beat {
  /** When it happened in the run, in ms. */
  readonly at: number;
  /** How long it takes to show. */
  readonly seconds: number;
}

/** A stop, and the beat that it ends with. A run that has no such beat doesn't have the stop. */
export interface Cut<Kind extends Beat> extends Pick<Stop, 'name' | 'caption'> {
  readonly last: Kind | undefined;
}

export interface StopWithBeats<Kind extends Beat> extends Stop {
  readonly beats: readonly Kind[];
}

/** A beat that has begun, and how far it has come. */
export type Played<Kind extends Beat> = Kind & { readonly share: number };

const RUN_MS_PER_SECOND = 15_000;
const LONGEST_SCENE_SECONDS = 7;

/** How long it takes to show the time between two beats. */
const pause = (from: number, to: number): number => Math.min(3, (to - from) / RUN_MS_PER_SECOND);

const lengthOf = (beats: readonly Beat[], from: number): number =>
  beats.reduce((sum, { at, seconds }, index) => sum + pause(beats[index - 1]?.at ?? from, at) + seconds, 0);

export function scenesOf<Kind extends Beat>(
  beats: readonly Kind[],
  cuts: readonly Cut<Kind>[],
): StopWithBeats<Kind>[] {
  return cuts
    .flatMap(({ last, ...stop }) => (last ? [{ stop, end: beats.indexOf(last) + 1 }] : []))
    .sort((a, b) => a.end - b.end)
    .filter(({ end }, index, all) => end !== all[index - 1]?.end)
    .map(({ stop, end }, index, all) => {
      const start = all[index - 1]?.end ?? 0;
      const own = beats.slice(start, end);
      const seconds = clamp(lengthOf(own, beats[start - 1]?.at ?? 0), 1, LONGEST_SCENE_SECONDS);
      return { ...stop, beats: own, shows: own, seconds };
    });
}

/** The beats that have begun at a time of the picture's clock, and the time of the run. */
export function playedAt<Kind extends Beat>(
  scenes: readonly StopWithBeats<Kind>[],
  time: number,
): { readonly now: number; readonly played: readonly Played<Kind>[] } {
  const stop = Math.floor(time);
  const played = scenes
    .slice(0, stop + 1)
    .flatMap(({ beats }) => beats.map((beat) => ({ ...beat, share: 1 })));
  const next = scenes[stop + 1]?.beats ?? [];
  let now = played.at(-1)?.at ?? 0;
  let left = (time - stop) * lengthOf(next, now);
  for (const beat of next) {
    const wait = pause(now, beat.at);
    if (left <= wait) return { now: wait > 0 ? mix(now, beat.at, left / wait) : now, played };
    now = beat.at;
    played.push({ ...beat, share: between(left - wait, 0, beat.seconds) });
    left -= wait + beat.seconds;
    if (left <= 0) break;
  }
  return { now, played };
}

/** The beats of one kind. */
export const only = <Any extends { readonly kind: string }, Kind extends Any['kind']>(
  beats: readonly Any[],
  kind: Kind,
): (Any & { readonly kind: Kind })[] =>
  beats.filter((beat): beat is Any & { kind: Kind } => beat.kind === kind);
