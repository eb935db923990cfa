/** Lets pages outside the chapters read the reader's admission.ts and scheduler.ts. */
import admission from '../../../../../content/cells/cluster/admission.ts?raw';
import scheduler from '../../../../../content/cells/cluster/scheduler.ts?raw';
import type { BringableFiles } from '../../../../explain/bring/full-cluster.ts';
import { CHAPTERS_KEY } from '../../../../explain/chapters/key.ts';
import { fileIn, joinFiles } from '../../../../runtime/card-text.ts';
import { Draft } from '../../../state/saved-work/draft.ts';

export const BOOK_FILES: BringableFiles = {
  'admission.ts': admission.trimEnd(),
  'scheduler.ts': scheduler.trimEnd(),
};

/** Creates a view of the chapters' draft. Don't write to it, because its original lacks the other three files. */
export const createChaptersDraft = (): Draft =>
  new Draft({ key: CHAPTERS_KEY, original: joinFiles({ first: '', others: BOOK_FILES }) });

export const bringableFilesIn = (text: string): BringableFiles => ({
  'admission.ts': fileIn(text, 'admission.ts') ?? BOOK_FILES['admission.ts'],
  'scheduler.ts': fileIn(text, 'scheduler.ts') ?? BOOK_FILES['scheduler.ts'],
});
