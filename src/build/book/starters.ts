/** Reads a program's starters. Those of `steps/score.ts` are `steps/score/starter-*`, in the order of their names. */
import { globSync } from 'node:fs';
import type { Starter } from '../../browser/widgets/cell/source.ts';
import { readText } from './read-text.ts';

/** A line such as `// Sets: {"busyDay":true}`. */
const SETS = /^(?:\/\/|#) Sets: (.*)\n/m;

/** `file` is below content/cells. */
export const startersOf = (file: string): Starter[] =>
  globSync(`content/cells/${file.replace(/\.ts$/, '')}/starter-*.{ts,yaml}`)
    .sort()
    .map((path) => {
      const text = readText(path);
      const starter = (path.endsWith('.yaml') ? parseYamlStarter : parseStarter)(text.replace(SETS, ''));
      return { ...starter, settings: JSON.parse(SETS.exec(text)?.[1] ?? '{}') };
    });

function parseYamlStarter(text: string): Starter {
  const [, title, name, code = ''] = /^# Starter: (.+)\n# Replaces: (.+\.yaml)\n([\s\S]*)/.exec(text) ?? [];
  if (!title || !name)
    throw new Error(
      `A starter in YAML begins with "# Starter: TITLE" and "# Replaces: FILE", but this one doesn't:\n${text}`,
    );
  return { title, declarations: [{ name, code: code.trim() }] };
}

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
