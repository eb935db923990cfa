/**
 * The terminal's files, as part of a work file. They have no history, so only their current texts are exported. A file's
 * key is `Prompt: NAME`, or `Prompt in MYSTERY/SEED: NAME` for a mystery's terminal.
 */
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { loadTerminalFiles, PageFiles } from '../terminal/page-files.ts';
import { currentFilesPrefix, variantsWithFiles } from './mystery-attempts.ts';
import { type Revision, revise, savedTextOf } from './revision.ts';

const KEY = /^Prompt(?: in (.+?\/\d+))?: (.*)$/s;

export const isTerminalFile = (key: string): boolean => KEY.test(key);

/**
 * A revision for each file that was written, changed or removed.
 * @param stored the database's revisions, oldest first. Older copies of the book put the terminal's files there.
 */
export function terminalRevisions(stored: readonly Revision[], tab: string): Revision[] {
  const texts = new Map([undefined, ...variantsWithFiles()].flatMap(textsIn));
  const keys = new Set([...texts.keys(), ...stored.map(({ cell }) => cell).filter(isTerminalFile)]);
  return [...keys].flatMap((cell) => {
    const text = texts.get(cell);
    const last = stored.findLast((revision) => revision.cell === cell);
    if (text === savedTextOf(last)) return [];
    const reason = text === undefined ? 'reset' : 'restored';
    return revise(last, { cell, tab, reason, text: text ?? '' }, Date.now());
  });
}

const textsIn = (variant: string | undefined): [key: string, text: string][] =>
  Object.entries(loadTerminalFiles(browserStorage(), variant && currentFilesPrefix(variant))).map(
    ([name, text]) => [`Prompt${variant ? ` in ${variant}` : ''}: ${name}`, text],
  );

/**
 * Saves a file without replacing another one, so `web.yaml` may become `web-2.yaml`. Returns a message if the
 * file was renamed or couldn't be saved.
 */
export function addTerminalFile(key: string, text: string): string | undefined {
  const [, variant, wanted = ''] = KEY.exec(key) ?? [];
  const prefix = variant && currentFilesPrefix(variant);
  const files = loadTerminalFiles(browserStorage(), prefix);
  let name = wanted;
  for (let count = 2; Object.hasOwn(files, name) && files[name] !== text; count++)
    name = wanted.replace(/(?:\.\w+)?$/, `-${count}$&`);
  if (!new PageFiles(browserStorage(), prefix).write(name, text))
    return `Your browser couldn’t save ${name}.`;
  return name === wanted
    ? undefined
    : `The terminal already has a different ${wanted}, so this one is called ${name}.`;
}
