/** Saves that the reader has solved a card's exercise. */
import { load } from '../../base/loading/load.ts';
import { readMarker } from '../../state/saved-work/marker.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { savePassedText } from '../../state/saved-work/passed-texts.ts';
import { requestPersistentStorage } from '../../state/saved-work/persistence.ts';
import type { Cell } from './cell.ts';

/** We suggest a backup after the third solved exercise, the thirteenth, and so on. */
const BACKUP = { after: 3, every: 10 } as const;

/** @param text the text that passed the checks */
export async function saveSolved(cell: Cell, text: string): Promise<void> {
  const { key } = cell.source;
  const work = pageWork();
  if (cell.kind.isCompact) await savePassedText(work, key, text, cell.draft.originOf(text));
  // Count only solved programs toward the backup reminder, not goals or questions.
  const before = Object.keys(readMarker().solved).filter((each) => each.endsWith('.ts'));
  await work.markSolved({ cell: key, at: Date.now(), step: cell.step });
  if ((before.length + 1) % BACKUP.every === BACKUP.after && !before.includes(key)) void suggestBackup(cell);
}

async function suggestBackup(cell: Cell): Promise<void> {
  if (await requestPersistentStorage()) return;
  const save = async () =>
    (await load('the code that saves a file', () => import('./save-work-file.ts'))).saveWorkFile();
  cell.notices.show('backup', {
    tone: 'plain',
    message:
      'Your browser may delete your work if you’re away for a week, or if this is a private window. To be safe, save it as a file.',
    actions: [{ label: 'Save as a file, with its history', press: () => void save() }],
  });
}
