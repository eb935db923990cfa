/** The questions that end a chapter: `content/questions/4-node.yaml` is the page `4-node/questions/`. */
import { existsSync } from 'node:fs';
import { z } from 'astro/zod';
import { parse } from 'yaml';
import { QUESTIONS_PER_CHAPTER, questionKey } from '../../explain/progress-keys.ts';
import { stepTitles } from '../../explain/step-titles.ts';
import { readText } from './read-text.ts';

const line = z.union([
  /** A kubectl command that has to succeed, or a wait, such as `sleep 10s`. */
  z.string(),
  /** A command that may fail if `shows` is given. Its output has to contain that text, with any spacing. */
  z.strictObject({ run: z.string(), shows: z.string().optional() }),
  /** Faults to inject into the cluster from this point on. Readers don't see this line. */
  z.strictObject({ faults: z.array(z.looseObject({})) }),
]);

const choice = z.strictObject({
  says: z.string(),
  because: z.string(),
  /** The step that explains why this choice is wrong. The right choice has none. */
  reread: z.int().min(1).max(stepTitles.length).optional(),
});

const question = z.strictObject({
  /** Never change an ID, because readers' saved answers refer to it. */
  id: z.string().regex(/^[a-z-]+$/),
  title: z.string().endsWith('?'),
  /** YAML that the commands can read as `app.yaml`. */
  manifests: z.string().default(''),
  /** Commands that run first, and that readers don't see. */
  setup: z.array(line).default([]),
  commands: z.array(line).min(1),
  choices: z
    .array(choice)
    .refine((all) => all.filter(({ reread }) => !reread).length === 1, 'Give all choices but one a `reread`'),
  /** Commands that run last, and are shown with the right answer. */
  proof: z.array(line).min(1),
});

const questionsFile = z.strictObject({
  mystery: z.string(),
  questions: z.array(question).length(QUESTIONS_PER_CHAPTER),
});

export type QuestionLine = z.infer<typeof line>;

export interface ChapterQuestion extends z.infer<typeof question> {
  /** The key under which the reader's answer is saved. */
  readonly key: string;
}

export interface ChapterQuestions {
  readonly path: string;
  readonly file: string;
  readonly questions: readonly ChapterQuestion[];
  /** The ID of the mystery that the page recommends, from content/mysteries. */
  readonly mystery: string;
}

/** Reads a chapter's questions. Returns undefined if it has none, and throws if the file is invalid. */
export function loadChapterQuestions(slug: string): ChapterQuestions | undefined {
  const file = `content/questions/${slug}.yaml`;
  if (!existsSync(file)) return undefined;
  const { data, error } = questionsFile.safeParse(parse(readText(file)));
  if (error) throw new Error(`${file}: ${z.prettifyError(error)}`);
  const questions = data.questions.map((each) => ({ ...each, key: questionKey(slug, each.id) }));
  return { path: `${slug}/questions/`, file, questions, mystery: data.mystery };
}
