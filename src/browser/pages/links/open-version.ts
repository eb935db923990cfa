/** Opens a saved version from the "Your work" page. The card shows it without saving it. */
import { reveal } from '../../base/dom/reveal.ts';
import { pageWork } from '../../state/saved-work/page-work.ts';
import { reachCard } from '../../widgets/cell/reach-card.ts';
import { clearHashOnChange, showError } from './open-link.ts';

/** @param hash `#version/TIME/KEY`, where TIME is when the revision began */
export async function openVersion(hash: string): Promise<void> {
  const [, began, key = ''] = /^#version\/(\d+)\/(.+)$/.exec(hash) ?? [];
  const revision = (await pageWork().history(key)).findLast((each) => each.began === Number(began));
  if (!revision) return showError('This browser doesn’t have that version. Look for it under “Your work”.');
  const card = await reachCard(key);
  if (!card) return;
  const { cell } = card;
  await cell.whenOpen();
  cell.draft.show(revision.text, cell.draft.originOf(revision.text));
  clearHashOnChange(cell);
  reveal(card);
  card.scrollIntoView({ block: 'start' });
}
