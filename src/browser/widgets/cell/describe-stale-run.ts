import { hasErrors } from '../../../explain/questions/half-typed.ts';
import type { RunStore } from '../../state/run/run-store.ts';
import type { CellSource } from './source.ts';

/** Says what the picture and the terminal show instead of a run that failed too early for them. */
export function describeStaleRun(
  store: RunStore,
  { key, original }: Pick<CellSource, 'key' | 'original'>,
): string {
  const shown = store.run.value;
  if (shown && hasErrors(shown)) return 'kubectl still shows an earlier run, which also had an error.';
  // The run of a what-if or of another card isn't the one that the picture has at this card.
  if (shown && shown.cell?.key !== key) return 'kubectl still shows an earlier run.';
  const isEdited = shown && shown.cell?.code !== original;
  return `The picture and kubectl still show ${isEdited ? 'your last run that worked' : 'the book’s program'}.`;
}
