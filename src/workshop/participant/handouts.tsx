/** Offers a participant the files that the instructor has handed out. A card only changes if they open them. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { storedItem } from '../../browser/base/dom/browser-storage.ts';
import { reveal } from '../../browser/base/dom/reveal.ts';
import { convertText } from '../../browser/state/saved-work/migration/convert.ts';
import { FROM_OUTSIDE } from '../../browser/state/saved-work/origin.ts';
import { pageProgress } from '../../browser/state/saved-work/progress.ts';
import { noteUsedSolution } from '../../browser/state/saved-work/used-solutions.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { reachCard } from '../../browser/widgets/cell/reach-card.ts';
import { canOpen } from '../../browser/widgets/cell/source.ts';
import { redirectToCell } from '../../browser/widgets/permalink/redirect-to-cell.ts';
import { withFiles } from '../../explain/chapters/files.ts';
import { puzzleKeysBefore } from '../../explain/first-day/puzzles.ts';
import { chapterTaskKey } from '../../explain/progress-keys.ts';
import { bookUrl, getJson } from '../client/class-api.ts';
import { pageLesson } from '../client/lesson.ts';
import { loadMember } from '../client/saved-member.ts';
import { chapterOfCard, draftKeyOf } from '../protocol/chapter-cards.ts';
import type { Lesson } from '../protocol/lesson.ts';
import type { Handout, WithText } from '../protocol/shared-code.ts';
import { findCard } from './find-card.ts';
import { previewHandout } from './handout-preview.tsx';

/** The timestamp of the newest handout that the participant has opened or dismissed. */
const seenItem = storedItem('localStorage', 'one-pod.class-handout');

type OfferedHandout = Lesson['handouts'][number];

function addressOf({ path, id, cell }: OfferedHandout): string {
  const hash = `#handout/${id}/${cell}`;
  const [file, card] = [chapterOfCard(cell)?.file, findCard(cell)];
  // A later chapter has the file, too, so the participant can stay there.
  return file && card && canOpen(card.source, file) ? hash : bookUrl(path + hash);
}

/** Whether a handout is worth an interruption. One for the whole room isn't, once its task is solved. */
const isNeeded = ({ recipient, solves }: OfferedHandout): boolean =>
  Boolean(recipient) || !solves || !(solves in pageProgress().marker.value.solved);

/** Offers the newest handout until it's opened or dismissed. Also lists earlier handouts, for latecomers. */
export function HandoutOffer(): VNode | null {
  const [seenAt, setSeenAt] = useState(() => Number(seenItem.read() ?? 0));
  const [handout, ...earlier] = pageLesson().value?.handouts.filter(isNeeded).toReversed() ?? [];
  if (!handout || handout.at <= seenAt) return null;
  const close = (): void => {
    setSeenAt(handout.at);
    seenItem.write(String(handout.at));
  };
  const open = (): void => {
    close();
    location.assign(addressOf(handout));
  };
  const file = chapterOfCard(handout.cell)?.file;
  const isWholeCard = !file && !handout.answer;
  return (
    <section class="class-invitation" aria-label="Handout">
      <p aria-live="polite" aria-atomic="true">
        Your instructor has {handout.recipient ? 'sent you' : 'handed out'} {isWholeCard && 'files for '}
        <b>{handout.answer ? handout.title.replace(/^The/, 'the') : (file ?? handout.title)}</b>.{' '}
        {isWholeCard
          ? 'If you open them, your own version stays saved.'
          : 'Your code stays until you choose to use it.'}
      </p>
      <button type="button" onClick={open}>
        {isWholeCard ? 'Open' : 'Show the changes'}
      </button>
      <button type="button" onClick={close}>
        Not now
      </button>
      <HandoutLinks
        label="Earlier handouts"
        handouts={earlier.filter(({ answer }) => !answer)}
        onOpen={close}
      />
    </section>
  );
}

/** Lists all handouts in the contents menu, so that they're still available after the offer is dismissed. */
export const AllHandouts = (): VNode => (
  <HandoutLinks label="Handouts" handouts={pageLesson().value?.handouts ?? []} />
);

interface LinksProps {
  readonly label: string;
  readonly handouts: readonly OfferedHandout[];
  onOpen?(): void;
}

function HandoutLinks({ label, handouts, onOpen }: LinksProps): VNode | null {
  if (handouts.length === 0) return null;
  return (
    <div class="class-handouts">
      <b>{label}</b>
      <ul role="list" aria-label={label}>
        {handouts.map((handout) => (
          <li key={handout.id}>
            <a href={addressOf(handout)} onClick={onOpen}>
              {handout.title}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}

/**
 * Opens the handout in the URL's fragment. Removes the fragment, so that a reload doesn't replace later
 * edits.
 */
export async function openLinkedHandout(): Promise<void> {
  const [, id, key = ''] = /^#handout\/(\d+)\/(.+)$/.exec(location.hash) ?? [];
  const card = key && (await reachCard(draftKeyOf(key)));
  if (!card) return;
  history.replaceState(history.state, '', location.pathname + location.search);
  await openHandout(Number(id), card.cell);
  reveal(card);
  findTaskStart(card).scrollIntoView({ block: 'start' });
}

/**
 * Finds the element where a card's instructions start: the heading above an exercise, or else the card
 * itself.
 */
function findTaskStart(card: Element): Element {
  const exercise = card.closest('.exercise');
  let part = exercise;
  while (part && !part.matches('h2, h3')) part = part.previousElementSibling;
  return part ?? exercise?.closest('details, section') ?? card;
}

export async function openHandout(id: number, cell: Cell): Promise<void> {
  const [handout] = await Promise.all([
    getJson<WithText<Handout>>(`handouts/${id}`, loadMember()?.token),
    cell.whenOpen(),
  ]);
  if ('error' in handout) return cell.notices.show('handout', { tone: 'warning', message: handout.error });
  const {
    cell: targetKey,
    text,
    answer,
    solves,
  } = convertText({ ...handout, cell: draftKeyOf(handout.cell) });
  const chapter = chapterOfCard(handout.cell);
  if (solves) noteUsedSolution(solves);
  // The answer to a chapter's further task includes the warm-up's.
  if (solves && chapter) noteUsedSolution(chapterTaskKey(chapter.warmUp.id));
  // A puzzle's files include the earlier puzzles' repairs.
  for (const key of puzzleKeysBefore(cell.source.stage)) noteUsedSolution(key);
  if (answer) return previewHandout({ cell, files: text, isBooksAnswer: true });
  if (chapter)
    return previewHandout({ cell, files: withFiles('', { [chapter.file]: text }), isBooksAnswer: false });
  if (targetKey !== cell.source.key)
    return void (await redirectToCell(targetKey, `#handout/${id}/${targetKey}`));
  if (text === cell.text.peek()) return;
  cell.openChangedFile(text);
  cell.replace('handout', text, FROM_OUTSIDE);
  const runHint = cell.origin.peek().waitsForRun ? ' Press Run to try them.' : '';
  cell.notices.show('waits', undefined);
  cell.notices.show('handout', { tone: 'plain', message: `These are your instructor’s files.${runHint}` });
  cell.notices.closeWhen('handout', () => cell.draft.replacement?.name !== 'handout');
}
