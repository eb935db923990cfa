/** Puts dropped TypeScript files into a card's tabs. */
import { type Files, fileIn, isYaml, joinFiles, splitFiles, withFile } from '../../../runtime/card-text.ts';
import { type CellSource, fileNameOf, firstFileOf, ruleFileOf, tabsOf } from './source.ts';

/** Undoes what download-program.ts did. */
const forCard = (code: string): string =>
  code
    .replace(/(\b(?:from|import)\s*\(?['"])one-pod(?=['"])/g, '$1#engine')
    .replace(/(\b(?:from|import)\s*\(?['"]\.\/[\w.-]+)\.mts(?=['"])/g, '$1.ts')
    .trimEnd();

/**
 * Each file replaces the tab that has its name. A single file may have any name. Returns the card's text and the tab to
 * open, or undefined if one of several files has no tab.
 * @param target the tab that the files were dropped on
 */
export function withDroppedCode(
  source: CellSource,
  text: string,
  target: string,
  files: Files,
): { text: string; tab: string } | undefined {
  const [program, rule] = [fileNameOf(firstFileOf(source, text)), ruleFileOf(text)];
  const tabs = Object.keys(tabsOf(source, text));
  const tabFor = (file: string, code: string): string | undefined => {
    const named = tabs.find((tab) => tab === file.replace(/\.m?[jt]s$/, '.ts'));
    if (Object.keys(files).length > 1) return named;
    // An older download is a whole program, even if it's called webhook.ts.
    if (rule && code.includes('new Cluster(') && !/^export /m.test(code)) return program;
    return named ?? (isYaml(target) ? (rule ?? program) : target);
  };
  let dropped = { text, tab: target };
  for (const [file, code] of Object.entries(files)) {
    const tab = tabFor(file, code);
    if (!tab) return undefined;
    dropped = { tab, text: withFile(dropped.text, tab === program ? undefined : tab, forCard(code)) };
  }
  const isWhole =
    rule && dropped.tab === program && !/['"]\.\/[\w.-]+\.ts['"]/.test(fileIn(dropped.text) ?? '');
  return isWhole ? { tab: program, text: withoutOtherCode(dropped.text) } : dropped;
}

/** A program in one file would ignore the other TypeScript files. */
function withoutOtherCode(text: string): string {
  const { first, others } = splitFiles(text);
  return joinFiles({
    first,
    others: Object.fromEntries(Object.entries(others).filter(([name]) => isYaml(name))),
  });
}
