/**
 * Converts programs saved by older releases, which have the reader's plugin or hook and the code that tests
 * it in one file. Only the testing code changes.
 */

import { searchCode } from '../../../../explain/code/search-code.ts';
import { joinStatements, type Statement, splitStatements } from '../../../../explain/code/statements.ts';
import type { Workbench } from '../../../../explain/workbenches.ts';
import { switchToBusyDay } from '../../../state/saved-work/owning-card.ts';

/** The functions that read the card's YAML files, which aren't available on a real cluster. */
const FILE_READING_FUNCTIONS = ['compareSchedulers', 'applyPolicies', 'sendEach'];

const DAY_IMPORTS = {
  compareSchedulers: '#engine',
  readFile: '#engine',
  figures: './figures.ts',
};

const DAYS = `const thirtyDays = await compareSchedulers({
  cluster: readFile('cluster.yaml'),
  scheduler: { plugins, config: readFile('scheduler.yaml') },
  figures,
});
display(thirtyDays.findings);`;

const REQUESTS = `display(await cluster.applyPolicies('policy.yaml'));

display(await cluster.sendEach('objects.yaml'));`;

/**
 * Converts a lesson's program for a workbench, by replacing its cluster commands with the workbench's test.
 * Returns undefined if it lacks a `cluster` or `plugins` declaration that this needs.
 */
export function asWorkbenchProgram({ kind }: Workbench, program: string): string | undefined {
  const switched = switchToBusyDay(program);
  if (switched !== program) return switched;
  const statements = splitStatements(program);
  const indexOf = (name: string): number => statements.findIndex(({ names }) => names.includes(name));
  const end = indexOf('cluster') + 1;
  if (end === 0) return undefined;
  const commands = findWithDependents(
    // Keep `label namespace` commands, because the book's step 9 sets the PodSecurity level with one.
    ({ uses, text }) => uses.has('cluster') && !text.includes('label namespace'),
    statements.slice(end).filter(({ names, text }) => names.length === 0 || !/\bfunction\b|=>/.test(text)),
  );
  const rule = joinStatements(statements.filter((each) => !commands.includes(each))).trimEnd();
  if (kind === 'admission') return `${rule}\n\n${REQUESTS}`;
  if (indexOf('plugins') < 0) return undefined;
  const imports = Object.entries(DAY_IMPORTS)
    .filter(([name]) => indexOf(name) < 0)
    .map(([name, from]) => `import { ${name} } from '${from}';\n`);
  return `${imports.join('')}${rule}\n\n${DAYS}`;
}

/**
 * Prepares a workbench's program for the `one-pod` command, by removing statements that need the card's other
 * files.
 */
export function withoutBusyDay(program: string): string {
  const statements = splitStatements(program);
  const calls = (text: string, name: string): boolean =>
    searchCode(text)
      .matches(`${name}(`)
      .some(({ isCode }) => isCode);
  const day = findWithDependents(
    ({ text, isImport, names }) =>
      isImport
        ? text.includes(DAY_IMPORTS.figures) && names.join() === 'figures'
        : FILE_READING_FUNCTIONS.some((name) => calls(text, name)),
    statements,
  );
  return joinStatements(statements.filter((each) => !day.includes(each)));
}

/** Returns the statements that match, and all later ones that depend on them. */
function findWithDependents(
  matches: (each: Statement) => boolean,
  statements: readonly Statement[],
): Statement[] {
  const selected: Statement[] = [];
  for (const each of statements)
    if (matches(each) || selected.some(({ names }) => names.some((name) => each.uses.has(name))))
      selected.push(each);
  return selected;
}
