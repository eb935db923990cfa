/** The book's outline: Part 2's first page, the headline run's five phases, Part 3, the epilogue, and the course. */

import { getCollection } from 'astro:content';
import { existsSync } from 'node:fs';
import { bookParts } from '../../explain/book-parts.ts';
import { stepTitles } from '../../explain/step-titles.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { type ChapterQuestions, loadChapterQuestions } from './chapter-questions.ts';
import { chapterFile, chapterSlugs } from './chapters.ts';
import { findBrokenLinks } from './checks/check-links.ts';
import { checkEnding, checkHeadings } from './checks/step-headings.ts';
import type { Opening } from './openings.ts';
import { readText } from './read-text.ts';
import { allowsDrafts, type BookStep, bookSteps } from './steps.ts';

export interface Chapter {
  /** File name and path segment, such as `3-handoff`. */
  slug: string;
  number: number;
  title: string;
  short: string;
  summary: string;
  /** The opening picture and its texts. Only a chapter with steps and without a card has one. */
  opening?: Opening | undefined;
  /** False if the page has neither the map nor the terminal. */
  map?: boolean;
  steps: readonly BookStep[];
  /** The questions that follow the chapter's last step. */
  ending?: ChapterQuestions | undefined;
}

/**
 * Returns all chapters in order. Outside `npm run dev`, throws one error that lists all mistakes in their
 * MDX.
 */
export const outline = cacheUntilFilesChange(async (): Promise<Chapter[]> => {
  const entries = await getCollection('chapters');
  const all = bookSteps();
  if (!allowsDrafts) assertNoMistakes(all);
  return entries
    .map(({ id, data }) => ({
      slug: id,
      ...data,
      title: 'opensPart' in data ? bookParts[data.opensPart].name : data.title,
      short: 'opensPart' in data ? bookParts[data.opensPart].name : data.short,
      steps: all.filter(({ path }) => path.startsWith(`${id}/`)),
      ending: loadChapterQuestions(id),
    }))
    .sort((a, b) => a.number - b.number);
});

/** Returns the five chapters that cover the headline run. */
export const phases = async (): Promise<Chapter[]> =>
  (await outline()).filter(({ steps }) => steps[0]?.part === 2);

export function findMistakesInFile(file: string): string[] {
  const step = bookSteps().find((each) => each.file === file);
  return [
    ...findBrokenLinks(file, readText(file), existsSync),
    ...(step ? [...step.mistakes, ...checkHeadings(file, step.text), ...checkEnding(file, step.text)] : []),
  ];
}

function assertNoMistakes(all: readonly BookStep[]) {
  const chapters = chapterSlugs().map(chapterFile);
  const mistakes = [...chapters, ...all.map(({ file }) => file)].flatMap(findMistakesInFile);
  const wrong = stepTitles.find(({ number }, at) => all[at]?.number !== number);
  if (wrong || all.length !== stepTitles.length)
    mistakes.push(
      `content/steps: write one file for each of the steps 1 to ${stepTitles.length}; look at number ${wrong?.number ?? all.at(-1)?.number}`,
    );
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
}
