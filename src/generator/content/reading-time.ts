import { clusterChapters } from '../../explain/chapters/chapters.ts';
import type { Puzzle } from '../../explain/first-day/puzzles.ts';
import { chapterFile } from './chapters.ts';
import { sentencesIn } from './checks/prose.ts';
import { readText } from './read-text.ts';

/** Five minutes to read a step, and two to try its program. Exercises aren't included. */
const MINUTES_PER_STEP = 7;

/** An estimate for finding a puzzle's fault, and repairing it. */
const MINUTES_PER_PUZZLE = 10;

/** Returns the time for some puzzles and the steps that lead to them, to the nearest five minutes. */
export function minutesFor(puzzles: readonly Puzzle[]): number {
  const steps = puzzles.flatMap((puzzle) => puzzle.steps);
  return 5 * Math.round((steps.length * MINUTES_PER_STEP + puzzles.length * MINUTES_PER_PUZZLE) / 5);
}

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
const MINUTES = { warmUp: 4, furtherTask: 6, guess: 1, experiment: 3 };

const minutes = clusterChapters.reduce((sum, { slug, tasks, experiment }) => {
  const doing = MINUTES.warmUp + (tasks.length - 1) * MINUTES.furtherTask + MINUTES.guess;
  return sum + countWords(slug) / WORDS_PER_MINUTE + doing + (experiment ? MINUTES.experiment : 0);
}, 0);

/** The time for the five chapters with all their tasks, to the nearest five minutes. */
export const CHAPTERS_MINUTES = 5 * Math.round(minutes / 5);
