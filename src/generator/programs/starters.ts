/**
 * Reads a program's starters, the templates that a reader can begin with. For `workbench/score.ts`, they're
 * the files `workbench/score/starter-*`, sorted by name.
 */

import { globSync } from 'node:fs';
import type { Starter } from '../../browser/widgets/cell/source.ts';
import { isRule } from '../../runtime/card-text.ts';
import { readText } from '../content/read-text.ts';

const HEADER = /^(\/\/|#) Starter: (.+)\n\1 Replaces: (.+)\n/;

/**
 * Reads the starters of `file`, which is relative to content/cells. Files with the same title form one
 * starter.
 */
export function startersOf(file: string): Starter[] {
  const starters = new Map<string, Starter>();
  for (const path of globSync(`content/cells/${file.replace(/\.ts$/, '')}/starter-*.{ts,yaml}`).sort()) {
    const text = readText(path);
    const [header, , title, name] = HEADER.exec(text) ?? [];
    if (!header || !title || !name)
      throw new Error(`${path} has to begin with two comments: "Starter: TITLE" and "Replaces: FILE".`);
    const before = starters.get(title);
    starters.set(title, {
      title,
      tab: before && !isRule(name) ? before.tab : name,
      files: { ...before?.files, [name]: text.slice(header.length).trim() },
    });
  }
  return [...starters.values()];
}
