/** Unpacks the built workshop zip into a temporary folder, as an instructor would. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { readPackInfo } from '../../src/generator/pack/pack.ts';

export interface UnpackedWorkshop {
  /** The folder that has the server scripts and the `book` folder. */
  readonly folder: string;
  remove(): void;
}

/** Unpacks the zip without the files for the search and for file:// use, which are most of its files. */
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

/**
 * Leaves one Pod of each app in the contest's clusters, which the pages carry as text, as JSON or as
 * highlighted code. Scheduling all Pods would take most of a test's time. finale.test.ts checks the full
 * clusters' bills.
 */
export function shrinkContestClusters({ folder }: UnpackedWorkshop): void {
  for (const path of ['workbench/score', 'projector', 'class']) {
    const file = join(folder, 'book', path, 'index.html');
    writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/(?<=replicas(?:<\/span>)?: )\d+/g, '1'));
  }
}
