/** Checks that the run of a chapter's `<WhatIf>` agrees with the printed answer. */
import type { ChapterLog } from '../../compact/chapters/chapter-log.ts';
import { clusterAt, firstCommands } from './cluster-at.ts';
import type { Guess, GuessResult } from './definitions/definition.ts';

/** Cuts a run down to a guess: the commands before it are folded, and those after it are left out. */
export const cutToGuess = (log: ChapterLog, { plays: [start, end] }: Guess): ChapterLog => ({
  ...firstCommands(log, end ?? log.commands.length),
  folded: start,
});

export const judgeGuess = (log: ChapterLog, guess: Guess): GuessResult =>
  guess.judge(clusterAt(cutToGuess(log, guess)));
