/** Prepares a workbench's program, with the reader's plugin or hook in it, for the `one-pod` command. */
import { searchCode } from '../../../../explain/code/search-code.ts';
import { joinStatements, type Statement, splitStatements } from '../../../../explain/code/statements.ts';

/** The functions that read the card's YAML files, which aren't available on a real cluster. */
const FILE_READING_FUNCTIONS = ['compareSchedulers', 'applyPolicies', 'sendEach'];

/** Removes the statements that need the card's other files, and those that depend on them. */
export function withoutBusyDay(program: string): string {
  const statements = splitStatements(program);
  const calls = (text: string, name: string): boolean =>
    searchCode(text)
      .matches(`${name}(`)
      .some(({ isCode }) => isCode);
  const needsFiles = ({ text, isImport, names }: Statement): boolean =>
    isImport
      ? text.includes('./figures.ts') && names.join() === 'figures'
      : FILE_READING_FUNCTIONS.some((name) => calls(text, name));
  const day: Statement[] = [];
  for (const each of statements)
    if (needsFiles(each) || day.some(({ names }) => names.some((name) => each.uses.has(name))))
      day.push(each);
  return joinStatements(statements.filter((each) => !day.includes(each)));
}
