import { clusterChapters } from '../../explain/chapters/chapters.ts';
import { puzzles } from '../../explain/first-day/puzzles.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { measureAboveNext } from './above-next.ts';
import { chapterFile } from './chapters.ts';
import { sentencesIn } from './checks/prose.ts';
import { readText } from './read-text.ts';
import { type BookStep, partTwoSteps } from './steps.ts';

/** Formats a time to the nearest half hour, as in "1½ hours". */
export function formatHours(minutes: number): string {
  const halfHours = Math.round(minutes / 30);
  return `${Math.floor(halfHours / 2) || ''}${halfHours % 2 ? '½' : ''} ${halfHours > 2 ? 'hours' : 'hour'}`;
}

/** Counts the words in a chapter's paragraphs, tasks and asides. */
export const countWords = (slug: string): number =>
  sentencesIn(readText(chapterFile(slug))).flatMap(({ text }) => text.split(/\s+/)).length;

/** A slow pace, which leaves time for the picture and the quoted code. */
const WORDS_PER_MINUTE = 130;
/** A warm-up includes reading its file. */
const MINUTES = { warmUp: 4, furtherTask: 6, guess: 1, experiment: 3, stepProgram: 2, puzzle: 10 };

const minutes = clusterChapters.reduce((sum, { slug, tasks, experiment }) => {
  const doing = MINUTES.warmUp + (tasks.length - 1) * MINUTES.furtherTask + MINUTES.guess;
  return sum + countWords(slug) / WORDS_PER_MINUTE + doing + (experiment ? MINUTES.experiment : 0);
}, 0);

/** The time for the five chapters with all their tasks, to the nearest five minutes. */
export const CHAPTERS_MINUTES = 5 * Math.round(minutes / 5);

/** Returns the minutes that a step takes down to Next. Its exercise isn't included. */
export function minutesForStep(step: BookStep): number {
  const { words, hasProgram } = measureAboveNext(step);
  return words / WORDS_PER_MINUTE + (hasProgram ? MINUTES.stepProgram : 0);
}

/** Returns the time for Part 2's steps and puzzles, as in "2½ hours". */
export const partTwoDuration = cacheUntilFilesChange((): string =>
  formatHours(
    partTwoSteps().reduce((sum, step) => sum + minutesForStep(step), puzzles.length * MINUTES.puzzle),
  ),
);
