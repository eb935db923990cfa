/** Loads the book's mysteries (troubleshooting exercises) from content/mysteries. */
import { readdirSync, readFileSync } from 'node:fs';
import type { Mystery } from '../../../../src/extras/mysteries/core/format.ts';
import { parseMystery } from '../../../../src/extras/mysteries/core/parse.ts';

const folder = new URL('../../../../content/mysteries/', import.meta.url);

export function parseOrThrow(input: Uint8Array | string): Mystery {
  const result = parseMystery(input);
  if ('problems' in result) throw new Error(JSON.stringify(result.problems));
  if (result.warnings.length > 0) throw new Error(JSON.stringify(result.warnings));
  return result.mystery;
}

export const mysteryIds = readdirSync(folder).map((name) => name.replace(/\.yaml$/, ''));

export const bookMystery = (id: string): Mystery => parseOrThrow(readFileSync(new URL(`${id}.yaml`, folder)));

/** The first example in the instructor's guide. */
export const example =
  /```yaml\n([\s\S]*?)```/.exec(
    readFileSync(new URL('../../../../docs/mysteries.md', import.meta.url), 'utf8').replaceAll('\r', ''),
  )?.[1] ?? '';
