/** Reads a task's hints from a numbered Markdown list, in which each hint can end with a block of code. */
import { existsSync } from 'node:fs';
import type { TaskHint } from '../../workshop/agenda/catalog.ts';
import { parseHints } from './hints.ts';
import { readText } from './read-text.ts';

/** Matches a fenced block that's indented to the text of its list item, and captures the code. */
const CODE_BLOCK = /\n {3}```\w*\n(.*?)\n {3}```/s;

/** Reads the hints in a file. Returns an empty list if the file doesn't exist. */
export function readTaskHints(file: string): TaskHint[] {
  if (!existsSync(file)) return [];
  const items = readText(file).split(/\n(?=\d+\. )/);
  const texts = parseHints(file, items.map((item) => item.replace(CODE_BLOCK, '')).join('\n'));
  return texts.map((text, index) => {
    const code = items[index]?.match(CODE_BLOCK)?.[1]?.replace(/^ {3}/gm, '');
    return code ? { text, code } : { text };
  });
}

/** Reads the hints that only a workshop offers. `name` is a workbench, such as `mutate`, or `contest`. */
export const readWorkshopHints = (name: string): TaskHint[] =>
  readTaskHints(`content/workshop/hints/${name}.md`);
