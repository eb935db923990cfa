/** Identifies the votes on an agenda's own (custom) questions. The class server saves votes under these IDs. */
import { shortHash } from '../../browser/base/dom/short-hash.ts';
import { CUSTOM_ID_PREFIX } from '../agenda/questions.ts';
import type { ShowState } from './show-state.ts';

/**
 * Returns the ID of a row's vote. It's derived from the row's key, so asking a question twice gives two votes.
 * An edit can change that key, so `followEdit` saves the IDs of the votes that have begun.
 */
export function voteIdOf({ progress }: ShowState, rowKey: string): string {
  const savedId = progress[rowKey]?.voteId;
  if (savedId) return savedId;
  const takenIds = new Set(Object.values(progress).map(({ voteId }) => voteId));
  let id = CUSTOM_ID_PREFIX + shortHash(rowKey);
  // A copy that's pasted above a question takes over that question's key, but mustn't get its votes.
  while (takenIds.has(id)) id += '-copy';
  return id;
}
