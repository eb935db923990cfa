/** Computes the state of the newest container at a moment of step 22's animation. */
import { beatsOfKind, type PlayedBeat } from '../pod-status/beats.ts';
import type { Facts } from './facts.ts';
import type { PlegFinding } from './lists.tsx';
import type { PlegBeat } from './stops.tsx';

export const CHECK_PERIOD_MILLIS = 1000;

export interface LifeMoment {
  /** The index in `Facts.lives`, which has an entry for each start of the container. */
  readonly life: number;
  /** The animation progress of each phase, `started` through `waiting`, from 0 to 1. */
  readonly started: number;
  readonly checked: number;
  readonly exited: number;
  readonly noticed: number;
  readonly waiting: number;
  readonly isAnswering: boolean;
  readonly found: PlegFinding;
}

export function computeLifeMoment(
  { lives, seenAt = 0 }: Facts,
  played: readonly PlayedBeat<PlegBeat>[],
  now: number,
): LifeMoment {
  const life = beatsOfKind(played, 'start').length - 1;
  const lifeBeats = played.filter((beat) => 'life' in beat && beat.life === life);
  const shareOf = (kind: PlegBeat['kind']): number => beatsOfKind(lifeBeats, kind)[0]?.share ?? 0;
  const { startedAt = 0, answers = [], exit } = lives[life] ?? {};
  const checked = beatsOfKind(played, 'check')[0]?.share ?? 0;
  const isRecent = (at: number): boolean => now < at + CHECK_PERIOD_MILLIS;
  const finding = (): PlegFinding => {
    if (exit?.noticedAt && (now > exit.noticedAt || shareOf('notice') > 0.8))
      return isRecent(exit.noticedAt) ? 'died' : 'exited';
    if (shareOf('exit') > 0) return 'unnoticed';
    if (life > 0) return isRecent(startedAt) ? 'restarted' : 'running';
    if (checked <= 0.8) return 'unchecked';
    return isRecent(seenAt) ? 'started' : 'running';
  };
  return {
    life,
    started: shareOf('start'),
    checked,
    exited: shareOf('exit'),
    noticed: shareOf('notice'),
    waiting: shareOf('wait'),
    isAnswering:
      (beatsOfKind(lifeBeats, 'answer').findLast(({ share }) => share > 0.5) ?? answers[0])?.works ?? true,
    found: finding(),
  };
}
