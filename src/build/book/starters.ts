/** Reads a program's starters. Those of `steps/score.ts` are `steps/score/starter-*.ts`, in the order of their names. */
import { globSync } from 'node:fs';
import type { Starter } from '../../browser/widgets/cell/source.ts';
import { readText } from './read-text.ts';

/** `file` is below content/cells. */
export const startersOf = (file: string): Starter[] =>
  globSync(`content/cells/${file.replace(/\.ts$/, '')}/starter-*.ts`)
    .sort()
    .map((path) => parseStarter(readText(path)));

export function parseStarter(text: string): Starter {
  const title = /^\/\/ Starter: (.+)/.exec(text)?.[1];
  if (!title)
    throw new Error(`A starter's first line is "// Starter: TITLE", but this one has none:\n${text}`);
  const exports = [
    ...text.matchAll(/^(?:\/\/ (?!Starter: ).*\n)*export (?:async )?(?:function|const) (\w+)/gm),
  ];
  const declarations = exports.map(({ 1: name = '', index }, at) => {
    const code = text.slice(index, exports[at + 1]?.index);
    return { name, code: code.replace(/^export /m, '').trimEnd() };
  });
  return { title, declarations };
}
