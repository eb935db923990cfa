/** Finds the mystery that an address names: in the book, in the instructor's folder, or in the address itself. */

import { fetchJson } from '../../../browser/base/dom/fetch-json.ts';
import { shortHash } from '../../../browser/base/dom/short-hash.ts';
import { hasStoragePerPage } from '../../../browser/base/dom/storage-per-page.ts';
import { load } from '../../../browser/base/loading/load.ts';
import { LinkError } from '../../../browser/widgets/permalink/packing.ts';
import { linkedProgressKey, progressKey } from '../../../explain/mystery-keys.ts';
import { fetchInstructorMystery, isServedByClassServer } from '../../../workshop/client/lesson.ts';
import type { Mystery } from '../core/format.ts';
import { DRAFT, isPackedFile, unpackFile } from './address.ts';
import { loadDraftToTry } from './mystery-draft.ts';

export interface OpenedMystery {
  readonly mystery: Mystery;
  readonly origin: 'book' | 'instructor' | 'link';
  /** The name under which progress is saved. */
  readonly key: string;
}

export interface MysteryCatalog {
  readonly ids: readonly string[];
  /** The URL of the list page. The book's mysteries are at `files/ID.json` below it. */
  readonly list: URL;
}

/** Loads a mystery. Rejects with a LinkError if it's missing or invalid. */
export async function openMystery(name: string, { ids, list }: MysteryCatalog): Promise<OpenedMystery> {
  if (isPackedFile(name) || name === DRAFT) {
    const text = name === DRAFT ? await loadDraftToTry() : await unpackFile(name);
    if (text === undefined)
      throw new LinkError(
        hasStoragePerPage()
          ? 'From a file, Firefox keeps your draft on its own page. Go back, press “Copy link”, and open that link.'
          : 'This address only works for the mystery’s author. Ask them to press “Copy link”.',
      );
    return { mystery: await parseOrThrow(text), origin: 'link', key: linkedProgressKey(shortHash(text)) };
  }
  const key = progressKey(name);
  if (ids.includes(name)) {
    const mystery = await load('the mystery', () => fetchJson<Mystery>(new URL(`files/${name}.json`, list)));
    return { mystery, origin: 'book', key };
  }
  const text = name !== '' && isServedByClassServer() ? await fetchInstructorMystery(name) : undefined;
  if (text === undefined) throw new LinkError('There’s no mystery at this address.');
  return { mystery: await parseOrThrow(text), origin: 'instructor', key };
}

async function parseOrThrow(text: string): Promise<Mystery> {
  const { parseMystery } = await load('the mystery', () => import('../core/parse.ts'));
  const result = parseMystery(text);
  if ('mystery' in result) return result.mystery;
  const [first] = result.problems;
  throw new LinkError(`This mystery has a mistake in line ${first?.line}. ${first?.message}`);
}
