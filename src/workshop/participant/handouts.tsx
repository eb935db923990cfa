/** Offers a participant the files that the instructor has handed out. A card only changes if they open them. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { browserStorage } from '../../browser/base/dom/browser-storage.ts';
import { reveal } from '../../browser/base/dom/reveal.ts';
import { homeOf } from '../../browser/state/saved-work/home.ts';
import { FROM_OUTSIDE } from '../../browser/state/saved-work/origin.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import type { CellElement } from '../../browser/widgets/cell/cell-element.tsx';
import { leadToCell } from '../../browser/widgets/permalink/lead-to-cell.ts';
import { bookAddress, getJson } from '../client/ask-server.ts';
import { pageLesson } from '../client/lesson.ts';
import { savedMember } from '../client/saved-member.ts';
import type { Lesson } from '../protocol/lesson.ts';
import type { Handout, WithText } from '../protocol/shared-code.ts';

/** The time of the newest handout that the participant has opened or turned down. */
const SEEN = 'one-pod.class-handout';

type Offered = Lesson['handouts'][number];

const addressOf = ({ path, id, cell }: Offered): string => bookAddress(`${path}#handout/${id}/${cell}`);

/** Offers the newest handout once. Someone who joins late finds the earlier ones below it. */
export function HandoutOffer(): VNode | null {
  const [seenAt, setSeenAt] = useState(() => Number(browserStorage()?.getItem(SEEN) ?? 0));
  const [handout, ...earlier] = pageLesson().value?.handouts.toReversed() ?? [];
  if (!handout || handout.at <= seenAt) return null;
  const close = (): void => {
    setSeenAt(handout.at);
    try {
      localStorage.setItem(SEEN, String(handout.at));
    } catch {
      // The next page offers it again.
    }
  };
  const open = (): void => {
    close();
    location.assign(addressOf(handout));
  };
  return (
    <section class="class-invitation" aria-label="Handout">
      <p role="status">
        Your instructor has handed out files for <b>{handout.title}</b>. If you open them, your own version
        stays saved.
      </p>
      <button type="button" onClick={open}>
        Open
      </button>
      <button type="button" onClick={close}>
        Not now
      </button>
      <HandoutLinks label="Earlier handouts" handouts={earlier} onOpen={close} />
    </section>
  );
}

/** For the contents, where they stay after the offer is gone. */
export const AllHandouts = (): VNode => (
  <HandoutLinks label="Handouts" handouts={pageLesson().value?.handouts ?? []} />
);

interface LinksProps {
  readonly label: string;
  readonly handouts: readonly Offered[];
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

/** Opens the handout that the page's address names, once: a reload must not replace what's been typed since. */
export async function openLinkedHandout(cards: readonly CellElement[]): Promise<void> {
  const [, id, key] = /^#handout\/(\d+)\/(.+)$/.exec(location.hash) ?? [];
  const card = cards.find(({ cell }) => cell.source.key === key);
  if (!card) return;
  history.replaceState(history.state, '', location.pathname + location.search);
  await openHandout(Number(id), card.cell);
  reveal(card);
  startOfTask(card).scrollIntoView({ block: 'start' });
}

/** An exercise's task is the text between its heading and its card. Other cards have their task inside. */
function startOfTask(card: Element): Element {
  const exercise = card.closest('.exercise');
  let part = exercise;
  while (part && !part.matches('h2, h3')) part = part.previousElementSibling;
  return part ?? exercise?.closest('details, section') ?? card;
}

export async function openHandout(id: number, cell: Cell): Promise<void> {
  const [handout, saved] = await Promise.all([
    getJson<WithText<Handout>>(`handouts/${id}`, savedMember()?.token),
    cell.keep(),
  ]);
  if ('error' in handout) return cell.notices.show('handout', { tone: 'warning', words: handout.error });
  const home = homeOf(handout.cell, handout.text);
  if (home !== cell.source.key) return void (await leadToCell(home, `#handout/${id}/${home}`));
  if (!saved || handout.text === cell.text.peek()) return;
  const own = cell.draft.savedText;
  await cell.change(handout.text, 'restored', FROM_OUTSIDE);
  const waits = cell.origin.peek().waitsForRun ? ' Press Run to try them.' : '';
  cell.notices.show('waits', undefined);
  cell.notices.show('handout', {
    tone: 'plain',
    words: `These are your instructor’s files.${waits}${own ? ' Your own version is in Tools, under History.' : ''}`,
    actions: own ? [{ label: 'Show my own program', press: () => void cell.write(own, 'restored') }] : [],
  });
}
