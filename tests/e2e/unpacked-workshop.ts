/** The workshop's zip of the built book, unpacked in an empty folder as an instructor does it. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { readPackInfo } from '../../src/build/workshop-pack/pack.ts';

export interface UnpackedWorkshop {
  /** Where the servers and the folder `book` are. */
  readonly folder: string;
  remove(): void;
}

/** Most of the pack's files are for the search, and for opening the book from a file. This leaves those out. */
export const unpackForServer = (zip?: string): UnpackedWorkshop =>
  unpackWorkshop(zip, /^one-pod\/book\/(?:from-file|pagefind)\//);

export function unpackWorkshop(zip = readPackInfo().file, leftOut?: RegExp): UnpackedWorkshop {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-workshop-'));
  const files = unzipSync(readFileSync(zip), { filter: ({ name }) => !leftOut?.test(name) });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return {
    folder: join(folder, 'one-pod'),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
