import { fileIn, withFile } from '../../src/runtime/card-text.ts';
import { ruleFileOf } from '../../src/runtime/parse-card.ts';

/** Pastes a card's plugin or hook into its main program, in place of the imports of that file. */
export function asSingleFile(text: string): string {
  const file = ruleFileOf(text) ?? '';
  const rule = fileIn(text, file)?.replace(/^export const weight.*/m, '');
  const program = fileIn(text)
    ?.replace(new RegExp(`^import .*/${file}';`, 'gm'), '')
    .replace('{ ...yours }', '{}');
  return withFile(text, undefined, `${rule}\n${program}`);
}
