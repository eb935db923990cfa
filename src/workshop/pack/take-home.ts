/** Serves the copy of the book that a class's participants can take home, with the instructor's mysteries. */
import { type BookFiles, withGeneratedFile } from '../../cli/site/book-files.ts';
import type { InstructorMystery } from '../server/mystery-folder.ts';
import { type Contents, createZip, PACK_FILE } from './pack-zip.ts';

const HOW_TO_PLAY = `These are your instructor's mysteries. To see them in the book's list of mysteries, run
"node serve.mjs --class --host 127.0.0.1" in the folder above this one. You can also open
one of these files on the book's page mysteries/own/.
`;

export function withTakeHomeZip(
  book: BookFiles,
  readPack: () => Promise<Contents>,
  listMysteries: () => readonly InstructorMystery[],
): BookFiles {
  const generate = async (): Promise<Buffer> => {
    const files = listMysteries().map(({ id, text }) => [`mysteries/${id}.yaml`, Buffer.from(text)]);
    if (files.length > 0) files.push(['mysteries/README.txt', Buffer.from(HOW_TO_PLAY)]);
    return createZip({ ...(await readPack()), ...Object.fromEntries(files) });
  };
  const cacheKey = (): string =>
    listMysteries()
      .map(({ id, version }) => `${id} ${version}`)
      .join();
  return withGeneratedFile(book, PACK_FILE, generate, cacheKey);
}
