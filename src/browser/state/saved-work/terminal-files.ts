/**
 * Exports and imports the terminal's files with the reader's other work. They have no history, so only their
 * current texts are exported. A file's key is `Prompt: web.yaml`, or in a troubleshooting exercise, `Prompt
 * in gate/forbidden.ts/2: web.yaml`, where 2 is the random seed.
 */
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { refusedTexts } from '../../base/dom/unsaved-edits.ts';
import { loadTerminalFiles, PageFiles } from '../terminal/page-files.ts';
import { currentFilesPrefix, variantsWithFiles } from './mystery-attempts.ts';
import { type Revision, revise, savedTextOf } from './revision.ts';

const KEY = /^Prompt(?: in (.+?\/\d+))?: (.*)$/s;
/** Matches a file's key in localStorage, and has the same groups as `KEY`. */
const STORAGE_KEY = /^one-pod\.(?:file\.|mystery\.(.+?\/\d+) files \d+\/)(.*)$/s;

const keyOf = (variant: string | undefined, name: string): string =>
  `Prompt${variant ? ` in ${variant}` : ''}: ${name}`;

export const isTerminalFile = (key: string): boolean => KEY.test(key);

/**
 * Returns a revision for each terminal file that's new, changed or removed, compared with `stored`.
 * @param stored the database's revisions, oldest first. They may include versions of the terminal's files.
 */
export function terminalRevisions(stored: readonly Revision[], tab: string): Revision[] {
  const texts = new Map([undefined, ...variantsWithFiles()].flatMap(textsIn));
  for (const [place, text] of refusedTexts) {
    const [, variant, name] = STORAGE_KEY.exec(place) ?? [];
    if (name) texts.set(keyOf(variant, name), text);
  }
  const keys = new Set([...texts.keys(), ...stored.map(({ cell }) => cell).filter(isTerminalFile)]);
  return [...keys].flatMap((cell) => {
    const text = texts.get(cell);
    const last = stored.findLast((revision) => revision.cell === cell);
    if (text === savedTextOf(last)) return [];
    const reason = text === undefined ? 'reset' : 'restored';
    return revise(last, { cell, tab, reason, text: text ?? '', waitsForRun: false }, Date.now());
  });
}

const textsIn = (variant: string | undefined): [key: string, text: string][] =>
  Object.entries(loadTerminalFiles(browserStorage(), variant && currentFilesPrefix(variant))).map(
    ([name, text]) => [keyOf(variant, name), text],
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
