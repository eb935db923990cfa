import { joinFiles } from '../../src/runtime/card-text.ts';
import { parseCard } from '../../src/runtime/parse-card.ts';

/** Moves a card's plugin or hook from its own file into the main program. */
export function asSingleFile(text: string): string {
  const { first, others, ruleFile = '' } = parseCard(text);
  const { [ruleFile]: rule = '', ...rest } = others;
  const program = first
    .replace(new RegExp(`^import .*/${ruleFile}';`, 'gm'), '')
    .replace('{ ...yours }', '{}');
  return joinFiles({ first: `${rule.replace(/^export const weight.*/m, '')}\n${program}`, others: rest });
}
