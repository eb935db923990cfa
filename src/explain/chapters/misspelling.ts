/** Explains an error that comes from a misspelled property, such as `pod.metadata.lables.team`, or a missing label. */
import type { CellError } from '../../runtime/protocol.ts';
import { isLikelyTypo, nameDistance } from '../manifest/near-names.ts';
import { CHAPTER_FILES } from './chapters.ts';
import type { ChapterFiles } from './files.ts';

const listProperties = (code = ''): string[] => code.match(/(?<=[\w\])?]\.)[a-z]\w*/gi) ?? [];

/** Two edits can make another verb, as in `restartContainer` and `startContainer`, so compare the first words, too. */
function isMisspelled(name: string, known: string): boolean {
  const [a = '', b = ''] = [name, known].map((each) => each.split(/(?=[A-Z])/)[0]);
  return isLikelyTypo(name, known) && (nameDistance(name, known) <= 1 || a === b || isLikelyTypo(a, b));
}

/** Looks for a property in the error's line that almost has the name of one in the book's files. */
export function withSpellingHint(error: CellError, files: ChapterFiles, book: ChapterFiles): CellError {
  const file = CHAPTER_FILES.find((name) => error.file?.endsWith(name));
  if (error.name !== 'TypeError' || !file || !error.line) return error;
  const known = listProperties(Object.values(book).join());
  const line = files[file]?.split('\n')[error.line - 1] ?? '';
  for (const name of listProperties(line)) {
    // A list's `find` isn't a typo of `bind`.
    const meant = !known.includes(name) && !(name in []) && known.find((each) => isMisspelled(name, each));
    if (meant)
      return { ...error, message: `There’s no \`${name}\` here.`, hint: `Did you mean \`${meant}\`?` };
  }
  const [, label, method] = /\b(labels(?:\.\w+|\[[^\]]+]))\.(\w+)/.exec(line) ?? [];
  return method && error.message.includes(method) && !error.message.includes('not a function')
    ? {
        ...error,
        hint: `Not every node or Pod has \`${label}\`. Write \`${label}?.${method}\` to allow for that.`,
      }
    : error;
}
