/** Lists the book's MDX texts in reading order. Each text is a "section". */

import { existsSync } from 'node:fs';
import { laterPagesOf } from '../../explain/course.ts';
import { puzzleName, puzzlePath, puzzles } from '../../explain/first-day/puzzles.ts';
import { NIGHT } from '../../explain/night.ts';
import { workbenches, workbenchPath } from '../../explain/workbenches.ts';
import { chapterFile } from './chapters.ts';
import { sectionOf } from './mdx/claim-paragraphs.ts';
import type { Chapter } from './outline.ts';
import { readText } from './read-text.ts';
import type { BookStep } from './steps.ts';

export interface BookSection {
  /** The base name of the MDX file and of its evidence file in content/ledger, such as `post`. */
  readonly name: string;
  readonly title: string;
  /** The path of its page, such as `1-client/post/`. */
  readonly path: string;
  readonly text: string;
  /** The step, if this section is one. */
  readonly step?: BookStep;
}

const STORY_FILE = 'content/story/story.mdx';

/** The title page's text. */
export const storySection = (): BookSection => ({
  name: 'story',
  title: 'The whole story',
  path: '',
  text: readText(STORY_FILE),
});

/** Returns each workbench's "Use it on your cluster" text. Filter is left out, because it shares Score's. */
export const workbenchSections = (): BookSection[] =>
  workbenches
    .filter(({ name }) => name !== 'filter')
    .map((workbench) => {
      const file = `content/workbenches/${workbench.name}-workbench.mdx`;
      const title = `${workbench.title}: ${workbench.label}`;
      return { name: sectionOf(file), title, path: workbenchPath(workbench), text: readText(file) };
    });

/** Returns the MDX texts of the seven puzzles, and of the book's last page, which is about the same Pod. */
export const puzzleSections = (): BookSection[] =>
  [...puzzles.map((each) => ({ id: each.id, title: puzzleName(each), path: puzzlePath(each) })), NIGHT].map(
    ({ id, title, path }) => ({ name: id, title, path, text: readText(`content/first-day/${id}.mdx`) }),
  );

/** Returns a chapter's opening text, followed by the texts of its other pages, its steps and its recap. */
export function sectionsOf({ slug, title, steps }: Pick<Chapter, 'slug' | 'title' | 'steps'>): BookSection[] {
  const file = chapterFile(slug);
  const recaps = [`content/questions/${slug}-recap.mdx`].filter(existsSync);
  return [
    { name: sectionOf(slug), title, path: `${slug}/`, text: readText(file) },
    ...laterPagesOf(slug).map(({ name, title, path }) => {
      const file = `content/course/${name}.mdx`;
      return { name, title, path, text: readText(file) };
    }),
    ...steps.map((step) => ({
      name: step.name,
      title: `Step ${step.number}: ${step.title}`,
      path: step.path,
      text: step.text,
      step,
    })),
    ...recaps.map((file) => ({
      name: sectionOf(file),
      title: `Recap: ${title}`,
      path: `${slug}/questions/`,
      text: readText(file),
    })),
  ];
}
