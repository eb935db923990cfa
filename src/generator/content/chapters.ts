/** Finds and reads the chapters' MDX files in content/chapters. */
import { readdirSync } from 'node:fs';
import { basename } from 'node:path';
import { parseDocument } from 'yaml';

/** Returns the chapters' slugs in order, such as `3-handoff`. */
export const chapterSlugs = (): string[] =>
  readdirSync('content/chapters')
    .filter((name) => name.endsWith('.mdx'))
    .map((name) => basename(name, '.mdx'))
    .sort();

export const chapterFile = (slug: string): string => `content/chapters/${slug}.mdx`;

/** Parses the frontmatter of a chapter or step, without validating it. */
export const frontmatterOf = (text: string): Record<string, unknown> | null =>
  parseDocument(/^---\n([\s\S]*?)\n---\n/.exec(text)?.[1] ?? '').toJS();
