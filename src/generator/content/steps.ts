/**
 * Reads the steps. For example, `content/steps/score.mdx` is the page `3-handoff/score/`, and its evidence is
 * in `content/ledger/score.yaml`.
 */

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { type StepTitle, stepTitles } from '../../explain/step-titles.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';
import { chapterSlugs, frontmatterOf } from './chapters.ts';
import { readText } from './read-text.ts';

/** The schema of a step's frontmatter. In its texts, backticks mark code. */
export const stepFrontmatter = z.strictObject({
  number: z.int().min(1).max(stepTitles.length, 'Add the step to src/explain/step-titles.ts first'),
  /** The heading of the page: a few words that end in a question mark. */
  question: z.string().regex(/\?$/).max(60),
  /** The answer in one line, for the step's ending and the epilogue. */
  answer: z.string().regex(/\.$/).max(80),
  /** The text after `answer` at the end of the step. It says what the Pod still lacks. */
  afterward: z.string().min(1).optional(),
  /** The stop at which the picture opens. Set it if the text begins later than the first stop. */
  openingStop: z.string().min(1).optional(),
  /** The step's one-line summary in the table of contents. */
  contents: z.string().regex(/[?.]$/).max(100),
  /**
   * The step's key event in the headline run, which its chapter's time range has to include. Steps in
   * Part 3 have none, because they come after that run.
   */
  moment: z
    .strictObject({
      kind: z.string().min(1),
      /** Values that the event's data must match, if the first event of this kind is the wrong one. */
      where: z.record(z.string(), z.unknown()).optional(),
    })
    .optional(),
});

export interface BookStep extends StepTitle, Omit<z.infer<typeof stepFrontmatter>, 'number'> {
  /** Its short name, such as `score`. */
  readonly name: string;
  /** The MDX file, relative to the repository's root. */
  readonly file: string;
  /** The path of its page, such as `3-handoff/score/`. */
  readonly path: string;
  readonly text: string;
  /** What people search for when they need this step. */
  readonly searches: readonly string[];
  /** What's wrong with its frontmatter. Only a draft in `npm run dev` can have any. */
  readonly mistakes: readonly string[];
}

/** Whether mistakes in a text only show warnings on its page, instead of throwing. True in `npm run dev`. */
export const allowsDrafts = import.meta.env?.MODE === 'development';

const folder = 'content/steps';
const searchesFile = 'content/searches.yaml';

/** Reads all steps, sorted by number. Throws if a frontmatter is invalid, unless drafts are allowed. */
export const bookSteps = cacheUntilFilesChange((): readonly BookStep[] => {
  const chapters = chapterSlugs();
  const searches = parse(readText(searchesFile)) as Readonly<Record<string, string[]>>;
  const all = readdirSync(folder)
    .filter((name) => name.endsWith('.mdx'))
    .map((name) => readStep(`${folder}/${name}`, chapters, searches))
    .sort((a, b) => a.number - b.number);
  const unknown = Object.keys(searches).find((name) => !all.some((step) => step.name === name));
  if (unknown) throw new Error(`${searchesFile}: there's no step ${unknown}`);
  return all;
});

/** The steps of the headline run. */
export const partTwoSteps = (): readonly BookStep[] => bookSteps().filter(({ part }) => part === 2);

export const stepNumbered = (number: number): BookStep | undefined =>
  bookSteps().find((step) => step.number === number);

function readStep(
  file: string,
  chapters: readonly string[],
  searches: Readonly<Record<string, readonly string[]>>,
): BookStep {
  const text = readText(file);
  const name = basename(file, '.mdx');
  const frontmatter = frontmatterOf(text);
  const { data = draftFrontmatter(name, frontmatter), error } = stepFrontmatter.safeParse(frontmatter);
  const info = stepTitles[data.number - 1] ?? { ...(stepTitles.at(-1) as StepTitle), title: name };
  const mistakes = error?.issues.map(({ path, message }) => `${file}: ${path.join('.')}: ${message}`) ?? [];
  if (info.part === 2 && !data.moment) mistakes.push(`${file}: a step of Part 2 needs a moment`);
  if (mistakes.length > 0 && !allowsDrafts) throw new Error(mistakes.join('\n'));
  const chapter = chapters.find((slug) => slug.endsWith(`-${info.phase}`));
  return {
    ...info,
    ...data,
    name,
    file,
    path: `${chapter}/${name}/`,
    text,
    searches: searches[name] ?? [],
    mistakes,
  };
}

function draftFrontmatter(name: string, frontmatter: object | null): z.infer<typeof stepFrontmatter> {
  const filledFields = Object.fromEntries(
    Object.entries(frontmatter ?? {}).filter(([, value]) => value !== null),
  );
  return {
    number: stepTitles.length + 1,
    question: name,
    answer: '',
    contents: name,
    ...filledFields,
  };
}
