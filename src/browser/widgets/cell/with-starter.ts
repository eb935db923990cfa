/** Replaces a workbench's whole rule with a starter. */
import { isYaml, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import {
  type Statement,
  statementsOf,
  textOf,
  withImports,
} from '../../pictures/close-ups/places/statements.ts';
import { type Places, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Starter } from './source.ts';
import { withRule } from './with-rule.ts';

/** @param starters all of the card's, whose figures go with them */
export function withStarter(
  current: string,
  original: string,
  starter: Starter,
  places?: Places,
  starters: readonly Starter[] = [],
): string {
  const bookFigures = starters.flatMap(({ declarations }) => declarations.map(({ code }) => code));
  const rule = withSettings(cardWith(original, starter), starter.settings ?? {}, places);
  return withRule(current, rule, places, [original, ...bookFigures]);
}

/** The book's card with the starter's declarations. */
function cardWith(original: string, { declarations, imports = '' }: Starter): string {
  const { first, others } = splitFiles(original);
  const statements = statementsOf(first);
  let helpers: Statement[] = [];
  for (const { name, code } of declarations.filter(({ name }) => !isYaml(name))) {
    const at = statements.findIndex(({ names }) => names.includes(name));
    if (at < 0) {
      helpers.push(...statementsOf(`\n\n${code}`));
      continue;
    }
    // The book's comment stays, unless the starter has its own.
    const above = (code.startsWith('//') ? /^\s*/ : /^(?:\s|\/\/.*)*/).exec(statements[at]?.text ?? '');
    statements.splice(at, 1, ...helpers, ...statementsOf(`${above}${code}`));
    helpers = [];
  }
  const files = declarations.filter(({ name }) => isYaml(name)).map(({ name, code }) => [name, code]);
  return joinFiles({
    first: textOf(withImports(statements, statementsOf(imports))),
    others: { ...others, ...Object.fromEntries(files) },
  });
}
