import type { RunRequest } from '../../state/run/run.ts';
import { APPROVED } from '../../state/run/run.ts';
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
  purpose: 'page',
  origin: APPROVED,
  title: fileNameOf(source.key),
  cell: { key, code },
});
