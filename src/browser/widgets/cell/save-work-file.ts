/** Downloads all of a reader's work, with its history. */
import { download } from '../../base/dom/download.ts';
import { markSavedBy } from '../../base/dom/unsaved-edits.ts';
import { type ExportedWork, exportWork } from '../../state/saved-work/all-work.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { writeWorkFile } from '../../state/saved-work/work-file.ts';

export const saveWorkFile = (): Promise<ExportedWork> =>
  markSavedBy(async () => {
    const contents = await exportWork(pageWork());
    download(new Blob([writeWorkFile(contents)], { type: 'application/json' }), 'one-pod-work', 'json');
    return contents;
  });
