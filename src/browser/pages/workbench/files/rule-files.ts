/** Collects the files that the `one-pod` command needs to run a card's plugin or hook. */
import type { Files } from '../../../../runtime/card-text.ts';
import { type Card, importedTabs } from '../../../../runtime/parse-card.ts';
import { withImportPaths } from '../../../../runtime/scan-code.ts';
import { withoutBusyDay } from './without-busy-day.ts';

/** Returns the plugin's or hook's code as a file called `name`, followed by the tabs that it imports. */
export function collectRuleFiles({ first, others, kind, ruleFile = '' }: Card, name: string): Files {
  const code = kind === 'rule' ? (others[ruleFile] ?? '') : `${withoutBusyDay(first)}\n`;
  const { [name]: namesake, ...tabs } = importedTabs(code, others, { withTypes: true });
  if (namesake === undefined || namesake === code) return { [name]: code, ...tabs };
  // An imported tab is also called `name`. Rename the tab, because the shell commands shown on the page refer
  // to the main file by that name.
  const renamed = name.replace('.ts', '-tab.ts');
  return Object.fromEntries(
    Object.entries({ [name]: code, [renamed]: namesake, ...tabs }).map(([file, content]) => [
      file,
      withImportPaths(content, (path) => (path === `./${name}` ? `./${renamed}` : path)),
    ]),
  );
}
