/** Takes a card's text to the way out. The reader may leave out the files that hold their cluster or their objects. */
import type { Way } from '../../../explain/sharing/question.ts';
import { splitFiles, withFile } from '../../../runtime/card-text.ts';
import { sendOut } from '../../base/dom/way-out.ts';
import { bookTexts, type CellSource, tabsOf } from './source.ts';

/** A program runs with the book's version of these too. */
const OPTIONAL = ['cluster.yaml', 'objects.yaml'];

export interface Card {
  readonly way: Way;
  readonly source: CellSource;
  readonly text: string;
  readonly asksAgain?: boolean;
}

/** Undefined if the reader canceled. In the text that `send` gets, a file that was left out is the book's. */
export function sendCard<Sent>(
  { way, source, text, asksAgain = false }: Card,
  send: (text: string, leftOut: readonly string[]) => Promise<Sent>,
): Promise<Sent | undefined> {
  const optional = Object.entries(splitFiles(source.original).others).filter(
    ([name]) => way !== 'submission' && OPTIONAL.includes(name),
  );
  return sendOut(
    { way, files: tabsOf(source, text), known: bookFiles(source), standIns: Object.fromEntries(optional) },
    ({ files, leftOut }) =>
      send(
        leftOut.reduce((all, name) => withFile(all, name, files[name] ?? ''), text),
        leftOut,
      ),
    { asksAgain },
  );
}

const bookFiles = (source: CellSource): string[] =>
  bookTexts(source).flatMap((text) => Object.values(tabsOf(source, text)));
