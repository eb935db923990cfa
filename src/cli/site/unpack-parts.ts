/**
 * Splits the engine's on-demand parts into separate files. The workshop pack has them all in one file, but on
 * a bad network, a program shouldn't have to wait for parts that it doesn't need.
 */
import { readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ON_DEMAND, parseParts } from '../../runtime/assets.ts';

export function unpackParts(folder: string): void {
  try {
    for (const [name, text] of Object.entries(parseParts(readFileSync(join(folder, ON_DEMAND), 'utf8')))) {
      const file = join(folder, name);
      writeFileSync(`${file}.part`, text);
      renameSync(`${file}.part`, file);
    }
  } catch {
    // The folder is read-only or the disk is full. Pages then load all parts at once.
  }
}
