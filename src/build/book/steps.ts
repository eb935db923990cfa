/** The texts of the steps: `content/steps/score.mdx` is the page `3-handoff/score/`, and its evidence `content/ledger/score.yaml`. */

import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { type StepTitle, stepTitles } from '../../explain/step-titles.ts';
import { chapterSlugs, frontmatterOf } from './chapters.ts';
import { readText } from './read-text.ts';
import { untilFilesChange } from './until-files-change.ts';

/** What stands above a step's text. Code in these lines is in backquotes. */
export const stepFrontmatter = z.strictObject({
  number: z.int().min(1).max(stepTitles.length, 'Add the step to src/explain/step-titles.ts first'),
  /** The heading of the page: a few words that end in a question mark. */
  question: z.string().regex(/\?$/).max(60),
  /** The answer in one line, for the step's ending and the epilogue. */
  answer: z.string().regex(/\.$/).max(80),
  /** Follows the answer at the end of the step, and says what the Pod still lacks. */
  afterward: z.string().min(1).optional(),
  /** The picture's stop next to the ending, if its last one is ahead of what the ending says. */
  endingStop: z.string().min(1).optional(),
  /** Its line in a table of contents. */
  contents: z.string().regex(/[?.]$/).max(100),
  /** What happens next: the link to the step after it. */
  next: z.string().min(1).max(100),
  /** The step's event in the headline run. Its phase lasts at least until then. Part two has none: it starts where that run ends. */
  moment: z
    .strictObject({
      kind: z.string().min(1),
      /** What the event's data has, where the first event of this kind isn't the one. */
      where: z.record(z.string(), z.unknown()).optional(),
    })
    .optional(),
});

export interface BookStep extends StepTitle, Omit<z.infer<typeof stepFrontmatter>, 'number'> {
  /** Its short name, such as `score`. */
  readonly name: string;
  /** From the root of the repository. */
  readonly file: string;
  /** Where it's read, such as `3-handoff/score/`. */
  readonly path: string;
  readonly text: string;
  /** What people search for when they need this step. */
  readonly searches: readonly string[];
  /** What's wrong with its frontmatter. Only a draft in `npm run dev` can have any. */
  readonly mistakes: readonly string[];
}

/** In `npm run dev`, an unfinished text gets warnings on its own page. Anywhere else, it's an error. */
export const allowsDrafts = import.meta.env?.MODE === 'development';

const folder = 'content/steps';
const searchesFile = 'content/searches.yaml';

/** The steps in their order. Throws an Error with the file and what's wrong in its frontmatter. */
export const bookSteps = untilFilesChange((): readonly BookStep[] => {
  const chapters = chapterSlugs();
  const searches = parse(readText(searchesFile)) as Readonly<Record<string, string[]>>;
  const all = readdirSync(folder)
    .filter((name) => name.endsWith('.mdx'))
    .map((name) => stepIn(`${folder}/${name}`, chapters, searches))
    .sort((a, b) => a.number - b.number);
  const unknown = Object.keys(searches).find((name) => !all.some((step) => step.name === name));
  if (unknown) throw new Error(`${searchesFile}: there's no step ${unknown}`);
  return all;
});

/** The steps of the headline run. */
export const partOneSteps = (): readonly BookStep[] => bookSteps().filter(({ part }) => part === 1);

export const stepNumbered = (number: number): BookStep | undefined =>
  bookSteps().find((step) => step.number === number);

function stepIn(
  file: string,
  chapters: readonly string[],
  searches: Readonly<Record<string, readonly string[]>>,
): BookStep {
  const text = readText(file);
  const name = basename(file, '.mdx');
  const written = frontmatterOf(text);
  const { data = draftFrontmatter(name, written), error } = stepFrontmatter.safeParse(written);
  const info = stepTitles[data.number - 1] ?? { ...(stepTitles.at(-1) as StepTitle), title: name };
  const mistakes = error?.issues.map(({ path, message }) => `${file}: ${path.join('.')}: ${message}`) ?? [];
  if (info.part === 1 && !data.moment) mistakes.push(`${file}: a step of part one needs a moment`);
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

function draftFrontmatter(name: string, written: object | null): z.infer<typeof stepFrontmatter> {
  const given = Object.fromEntries(Object.entries(written ?? {}).filter(([, value]) => value !== null));
  return { number: stepTitles.length + 1, question: name, answer: '', contents: name, next: '', ...given };
}
