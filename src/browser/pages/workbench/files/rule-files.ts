/** The code that the `one-pod` command needs to run a card's plugin or hook. */
import type { Files } from '../../../../runtime/card-text.ts';
import { type Card, importedTabs } from '../../../../runtime/parse-card.ts';
import { withImportPaths } from '../../../../runtime/scan-code.ts';
import { withoutBusyDay } from './one-file-program.ts';

/** The file with the rule, under this name, and then the tabs that it imports. */
export function ruleFiles({ first, others, kind, ruleFile = '' }: Card, name: string): Files {
  const code = kind === 'rule' ? (others[ruleFile] ?? '') : `${withoutBusyDay(first)}\n`;
  const { [name]: namesake, ...tabs } = importedTabs(code, others, { withTypes: true });
  if (namesake === undefined || namesake === code) return { [name]: code, ...tabs };
  // The page's commands name the file, so the tab of that name gives way to the program.
  const renamed = name.replace('.ts', '-tab.ts');
  return Object.fromEntries(
    Object.entries({ [name]: code, [renamed]: namesake, ...tabs }).map(([file, content]) => [
      file,
      withImportPaths(content, (path) => (path === `./${name}` ? `./${renamed}` : path)),
    ]),
  );
}
