/** Older work has its rule and its program in one file. Where it travels, only the lines that try the rule change. */
import type { Workbench } from '../../../../explain/workbenches.ts';
import { codeOf } from '../../../pictures/close-ups/places/code.ts';
import { type Statement, statementsOf, textOf } from '../../../pictures/close-ups/places/statements.ts';
import { onBusyDay } from '../../../state/saved-work/home.ts';

/** These need the card's YAML files, which don't belong on a real cluster. */
const READING_FILES = ['compareSchedulers', 'applyPolicies', 'sendEach'];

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

/** A lesson's program, with the busy day in place of nginx. Undefined if we can't find its cluster or its plugins. */
export function asWorkbenchProgram({ kind }: Workbench, program: string): string | undefined {
  const switched = onBusyDay(program);
  if (switched !== program) return switched;
  const statements = statementsOf(program);
  const indexOf = (name: string): number => statements.findIndex(({ names }) => names.includes(name));
  const end = indexOf('cluster') + 1;
  if (end === 0) return undefined;
  const commands = dependingOn(
    // Step 9 sets PodSecurity's level with a label.
    ({ uses, text }) => uses.has('cluster') && !text.includes('label namespace'),
    statements.slice(end).filter(({ names, text }) => names.length === 0 || !/\bfunction\b|=>/.test(text)),
  );
  const rule = textOf(statements.filter((each) => !commands.includes(each))).trimEnd();
  if (kind === 'admission') return `${rule}\n\n${REQUESTS}`;
  if (indexOf('plugins') < 0) return undefined;
  const imports = Object.entries(DAY_IMPORTS)
    .filter(([name]) => indexOf(name) < 0)
    .map(([name, from]) => `import { ${name} } from '${from}';\n`);
  return `${imports.join('')}${rule}\n\n${DAYS}`;
}

/** A workbench's program for the `one-pod` command, without the statements that need the card's other files. */
export function withoutBusyDay(program: string): string {
  const statements = statementsOf(program);
  const calls = (text: string, name: string): boolean =>
    codeOf(text)
      .matches(`${name}(`)
      .some(({ isCode }) => isCode);
  const day = dependingOn(
    ({ text, isImport, names }) =>
      isImport
        ? text.includes(DAY_IMPORTS.figures) && names.join() === 'figures'
        : READING_FILES.some((name) => calls(text, name)),
    statements,
  );
  return textOf(statements.filter((each) => !day.includes(each)));
}

/** The statements that match, and later ones that need their results. */
function dependingOn(matches: (each: Statement) => boolean, statements: readonly Statement[]): Statement[] {
  const found: Statement[] = [];
  for (const each of statements)
    if (matches(each) || found.some(({ names }) => names.some((name) => each.uses.has(name))))
      found.push(each);
  return found;
}
