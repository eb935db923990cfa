/** Saves a chapter's program as a zipped npm project. */
import { CHAPTERS_FOLDER, WITHOUT_ENTRY } from '../../../explain/chapters/program.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { downloadAs } from '../../base/dom/download.ts';
import { zipProject } from '../../widgets/cell/download-program.ts';

/** Zips a chapter's program as the folder `cluster`. Its files keep their names, which errors refer to. */
export function zipChapterProgram({ files, entry }: Program): Uint8Array<ArrayBuffer> {
  const relative = (path: string): string => path.replace(`${CHAPTERS_FOLDER}/`, '');
  const used = Object.entries(files)
    .filter(([path]) => path !== WITHOUT_ENTRY)
    .map(([path, text]) => [relative(path), text]);
  return zipProject({ files: Object.fromEntries(used), entry: relative(entry) }, 'cluster/');
}

export const downloadChapterProgram = (program: Program): void =>
  downloadAs(new Blob([zipChapterProgram(program)], { type: 'application/zip' }), 'cluster.zip');
