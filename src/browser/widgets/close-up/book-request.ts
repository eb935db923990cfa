import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import { type CellSource, fileNameOf, programWith } from '../cell/source.ts';

/** Runs the book's version of a card, whatever the reader has typed there. `code` may have other settings. */
export const bookRequest = (source: CellSource, code = source.original): RunRequest => ({
  program: programWith(source, code),
  trigger: 'page',
  title: fileNameOf(source.key),
  cell: { key: source.key, code },
  timeoutMs: BOOK_RUN_TIMEOUT_MS,
});
