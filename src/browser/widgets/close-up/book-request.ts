import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import type { RunRequest } from '../../state/run/run.ts';
import { buildCardProgram, type CellSource, fileNameOf } from '../cell/source.ts';

/**
 * Builds a request to run a card's original program, ignoring the reader's edits. Pass `code` and `key` for a
 * variant, such as a what-if's.
 */
export const buildBookRunRequest = (
  source: CellSource,
  code = source.original,
  key = source.key,
): RunRequest => ({
  program: buildCardProgram(source, code),
  trigger: 'page',
  title: fileNameOf(source.key),
  cell: { key, code },
  timeoutMs: BOOK_RUN_TIMEOUT_MS,
});
