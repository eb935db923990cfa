/** Puts dropped TypeScript files into a card's tabs. */
import { type Files, isRule, isYaml, joinFiles, withFile } from '../../../runtime/card-text.ts';
import { importedTabs, parseCard } from '../../../runtime/parse-card.ts';
import { scanCode, withImportPaths } from '../../../runtime/scan-code.ts';
import { type CellSource, fileNameOf, firstFileOf } from './source.ts';

/** Whether it's one of the two files that a download adds to a card's own. */
export const isProjectFile = (name: string): boolean => name === 'README.md' || name === 'package.json';

const tabNameOf = (file: string): string => file.replace(/\.m?[jt]s$/, '.ts');

/** Reverses download-program.ts, so that a file that the reader didn't edit matches its tab again. */
const rewriteImportsForCard = (code: string): string =>
  withImportPaths(code, (path) =>
    path === 'one-pod' ? '#engine' : path.startsWith('./') ? tabNameOf(path) : path,
  ).trimEnd();

function isWholeProgram(code: string): boolean {
  const { bare } = scanCode(code);
  return /\bnew\s+Cluster\s*\(/.test(bare) && !/^export /m.test(bare);
}

/**
 * Merges dropped files into a card. Each replaces the tab of the same name, or gets a new tab if another file
 * imports it. A single file may have any name. Returns the card's text and the tab to open, or undefined if
 * one of several files fits no tab.
 * @param target the tab that the files were dropped on
 */
export function withDroppedCode(
  source: CellSource,
  text: string,
  target: string,
  dropped: Files,
): { text: string; tab: string } | undefined {
  const program = fileNameOf(firstFileOf(source));
  const { first, others, ruleFile } = parseCard(text);
  const files = Object.fromEntries(
    Object.entries(dropped)
      .filter(([name]) => !isProjectFile(name))
      .map(([name, code]) => [tabNameOf(name), rewriteImportsForCard(code)]),
  );
  const isSingle = Object.keys(files).length === 1;
  const all = { ...others, ...files };
  const isImported = (name: string): boolean =>
    /^[\w-][\w.-]*$/.test(name) &&
    [first, ...Object.values(files)].some((code) => name in importedTabs(code, all, { withTypes: true }));
  const tabFor = (name: string, code: string): string | undefined => {
    // A download can be a whole program, even if it's called webhook.ts.
    if (ruleFile && (isSingle || isRule(name)) && isWholeProgram(code)) return program;
    if (name === program || name in others || isImported(name)) return name;
    if (!isSingle) return undefined;
    return isYaml(target) ? (ruleFile ?? program) : target;
  };
  let result = { text, tab: target };
  for (const [name, code] of Object.entries(files)) {
    const tab = tabFor(name, code);
    if (!tab) return undefined;
    result = { tab, text: withFile(result.text, tab === program ? undefined : tab, code) };
  }
  return ruleFile && isSingle && result.tab === program
    ? { tab: program, text: withoutIgnoredCode(result.text) }
    : result;
}

/** Removes the card's other TypeScript files if the main program imports none of them. YAML files stay. */
function withoutIgnoredCode(text: string): string {
  const { first, others } = parseCard(text);
  if (Object.keys(importedTabs(first, others, { withTypes: true })).length > 0) return text;
  return joinFiles({
    first,
    others: Object.fromEntries(Object.entries(others).filter(([name]) => isYaml(name))),
  });
}
