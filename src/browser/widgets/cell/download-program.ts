/** Saves a card's files as a zip. The program imports the installed package, so plain Node.js can run it. */

import { strToU8, zipSync } from 'fflate';
import { CHAPTERS_FOLDER, WITHOUT_ENTRY } from '../../../explain/chapters/program.ts';
import { isYaml } from '../../../runtime/card-text.ts';
import type { Program } from '../../../runtime/protocol.ts';
import { withImportPaths } from '../../../runtime/scan-code.ts';
import { downloadAs } from '../../base/dom/download.ts';

const rewriteImportsForNode = (code: string): string =>
  withImportPaths(code, (path) =>
    path === '#engine' ? 'one-pod' : path.replace(/^(\.\/[\w.-]+)\.ts$/, '$1.mts'),
  );

export const zipProgram = ({ files }: Program): Uint8Array<ArrayBuffer> =>
  zipSync(
    Object.fromEntries(
      Object.entries(files).map(([name, text]) => [
        // Use .mts, because `npm init` creates a CommonJS package, in which a .ts file can't use `import`.
        name.replace(/\.ts$/, '.mts'),
        strToU8(`${isYaml(name) ? text : rewriteImportsForNode(text)}\n`),
      ]),
    ),
  );

/** Node.js looks for `one-pod` in the folders above, so this package needs no installation of its own. */
const PACKAGE = { private: true, type: 'module', imports: { '#engine': 'one-pod' } };

/** Zips a chapter's program as the folder `cluster`. Its files keep their names, which errors refer to. */
export const zipChapterProgram = ({ files }: Program): Uint8Array<ArrayBuffer> =>
  zipSync(
    Object.fromEntries(
      Object.entries({ ...files, 'package.json': JSON.stringify(PACKAGE, null, 2) })
        .filter(([path]) => path !== WITHOUT_ENTRY)
        .map(([path, text]) => [`cluster/${path.replace(`${CHAPTERS_FOLDER}/`, '')}`, strToU8(`${text}\n`)]),
    ),
  );

export const downloadChapterProgram = (program: Program): void =>
  downloadAs(new Blob([zipChapterProgram(program)], { type: 'application/zip' }), 'cluster.zip');

export const downloadProgram = (program: Program): void =>
  downloadAs(
    new Blob([zipProgram(program)], { type: 'application/zip' }),
    program.entry.replace(/\.ts$/, '.zip'),
  );
