/**
 * Splits the engine's on-demand parts into separate files. The workshop pack has them all in one file, but on
 * a bad network, a program shouldn't have to wait for parts that it doesn't need.
 */
import { existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ON_DEMAND, parseParts } from '../../runtime/assets.ts';

/** @param runtimes the book's folder `runtime`, whose subfolder is named after the runtime's hash */
export function unpackParts(runtimes: string): void {
  try {
    for (const hash of readdirSync(runtimes)) {
      const packed = join(runtimes, hash, ON_DEMAND);
      if (!existsSync(packed)) continue;
      for (const [name, text] of Object.entries(parseParts(readFileSync(packed, 'utf8')))) {
        const file = join(runtimes, hash, name);
        writeFileSync(`${file}.part`, text);
        renameSync(`${file}.part`, file);
      }
    }
  } catch {
    // The folder is read-only or the disk is full. Pages then load all parts at once.
  }
}
