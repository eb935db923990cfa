/** Which text of each exercise goes into the download. */
import type { Files } from '../../../runtime/card-text.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import { passedText } from '../../state/saved-work/passed-texts.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';

const sources = import.meta.glob<string>(
  ['../../../../content/cells/small/*.ts', '../../../../content/cells/small/controller/web.yaml'],
  { query: '?raw', import: 'default', eager: true },
);

/** By their names. */
export const bookFiles: Files = Object.fromEntries(
  Object.entries(sources).map(([path, text]) => [fileNameOf(path), text.replaceAll('\r\n', '\n').trimEnd()]),
);

export interface Part {
  readonly name: string;
  readonly text: string;
  readonly isOwn: boolean;
  /** Whose it is, for the reader. */
  readonly words: string;
}

export async function partOf(work: PageWork, exercise: string): Promise<Part> {
  const name = fileNameOf(exercise);
  const books = bookFiles[name] ?? '';
  const passed = await passedText(work, exercise);
  const newest = (await work.history(exercise)).at(-1);
  if (passed === undefined || passed === books) {
    const why = passed ? 'You used its solution.' : newest ? 'Yours hasn’t passed yet.' : '';
    return { name, text: books, isOwn: false, words: why ? `The book’s. ${why}` : 'The book’s' };
  }
  const words = newest?.text === passed ? 'Yours' : 'Yours, as it was when it last passed';
  return { name, text: passed, isOwn: true, words };
}
