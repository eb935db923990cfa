/** Downloads all of a reader's work, with its history. */
import { download } from '../../base/dom/download.ts';
import { markSavedBy } from '../../base/dom/unsaved-edits.ts';
import { type ExportedWork, exportWork } from '../../state/saved-work/all-work.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import { writeWorkFile } from '../../state/saved-work/work-file.ts';

export const saveWorkFile = (work: PageWork): Promise<ExportedWork> =>
  markSavedBy(async () => {
    const contents = await exportWork(work);
    download(new Blob([writeWorkFile(contents)], { type: 'application/json' }), 'one-pod-work', 'json');
    return contents;
  });
