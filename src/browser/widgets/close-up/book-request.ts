import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import { type CellSource, fileNameOf, programWith } from '../cell/source.ts';

/** Runs the book's version of a card, whatever the reader has typed there. A part of the page has its own `code` and `key`. */
export const bookRequest = (source: CellSource, code = source.original, key = source.key): RunRequest => ({
  program: programWith(source, code),
  trigger: 'page',
  title: fileNameOf(source.key),
  cell: { key, code },
  timeoutMs: BOOK_RUN_TIMEOUT_MS,
});
