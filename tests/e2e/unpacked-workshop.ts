/** The workshop's zip of the built book, unpacked in an empty folder as an instructor does it. */
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { builtPack } from '../../src/build/workshop-pack/pack.ts';

export interface UnpackedWorkshop {
  /** Where the servers and the folder `book` are. */
  readonly folder: string;
  remove(): void;
}

export function unpackWorkshop(zip = builtPack().file): UnpackedWorkshop {
  const folder = mkdtempSync(join(tmpdir(), 'one-pod-workshop-'));
  for (const [name, content] of Object.entries(unzipSync(readFileSync(zip)))) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), content);
  }
  return {
    folder: join(folder, 'one-pod'),
    remove: () => rmSync(folder, { recursive: true, force: true }),
  };
}
