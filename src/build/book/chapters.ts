/** The chapters' files, which share their folder with their images. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { parseDocument } from 'yaml';

/** Such as `3-handoff`. */
export const chapterSlugs = (): string[] =>
  readdirSync('content/chapters')
    .filter((name) => name.endsWith('.mdx'))
    .map((name) => basename(name, '.mdx'))
    .sort();

export const chapterFile = (slug: string): string => `content/chapters/${slug}.mdx`;

/** The frontmatter of a chapter's or a step's text, unchecked. */
export const frontmatterOf = (text: string): Record<string, unknown> | null =>
  parseDocument(/^---\n([\s\S]*?)\n---\n/.exec(text)?.[1] ?? '').toJS();
