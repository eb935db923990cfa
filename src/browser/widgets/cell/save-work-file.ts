/** Downloads all of a reader's work, with its history. */
import { download } from '../../base/dom/download.ts';
import type { Contents } from '../../state/saved-work/work.ts';
import { writeWorkFile } from '../../state/saved-work/work-file.ts';

export const saveWorkFile = (contents: Contents): void =>
  download(new Blob([writeWorkFile(contents)], { type: 'application/json' }), 'one-pod-work', 'json');
