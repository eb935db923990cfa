/** What a participant sees of a class: the invitation, handouts, and a line in the footer. It only loads if there's a class. */
import { whileOpening } from '../../base/dom/opening.ts';
import '../../base/dom/way-out-dialog.css';
import './participant.css';
import type { VNode } from 'preact';
import { useRef, useState } from 'preact/hooks';
import { announce } from '../../base/dom/announce.ts';
import { mount } from '../../base/dom/mount.ts';
import { isInstructor } from '../../state/class/instructor-key.ts';
import { followLesson } from '../../state/class/lesson.ts';
import { Membership } from '../../state/class/membership.ts';
import { pageProgress } from '../../state/saved-work/progress.ts';
import type { CellElement } from '../cell/cell-element.tsx';
import { InstructorButtons, ParticipantButtons } from './card-buttons.tsx';
import { CONTEST_CELL } from './contest.ts';
import { choiceFollower } from './follow-choice.tsx';
import { AllHandouts, HandoutOffer, openLinkedHandout } from './handouts.tsx';
import { showOwnBills } from './own-bills.tsx';
import { followOwnRun } from './own-run.ts';

const NAME_CHARS_MAX = 40;

export async function takePart(): Promise<void> {
  followLesson(choiceFollower());
  if (document.querySelector('one-pod-class')) return; // The instructor's own page.
  if (await isInstructor()) {
    for (const { cell } of await liveCards()) {
      if (cell.source.key === CONTEST_CELL) showOwnBills(cell, followOwnRun(cell));
      cell.extensions.add({ classButtons: <InstructorButtons cell={cell} /> });
    }
    return;
  }
  const membership = new Membership(pageProgress());
  // Near the top, so that Tab gets there before the text.
  mount(
    <div class="class-messages">
      <Invitation membership={membership} />
      <HandoutOffer />
    </div>,
    (host) => document.querySelector('.skip')?.after(host),
  );
  mount(<MemberLine membership={membership} />, (host) =>
    document.querySelector('body > footer')?.prepend(host),
  );
  mount(<AllHandouts />, (host) => document.querySelector('.contents-menu .side')?.prepend(host));
  membership.start();
  const cards = await liveCards();
  for (const { cell } of cards) {
    const ownRun = followOwnRun(cell);
    const practice = cell.source.key === CONTEST_CELL ? showOwnBills(cell, ownRun) : undefined;
    cell.extensions.add({ classButtons: <ParticipantButtons {...{ cell, ownRun, practice, membership }} /> });
  }
  addEventListener('hashchange', () => whileOpening(openLinkedHandout(cards)));
  await openLinkedHandout(cards);
}

/** The cards in a step's text, and the course's. The server doesn't know those of other pages, such as the playground. */
async function liveCards(): Promise<CellElement[]> {
  const cards = [
    ...document.querySelectorAll<CellElement>('[data-step] one-pod-cell, one-pod-cell[id^="small/"]'),
  ];
  if (cards.length > 0) await customElements.whenDefined('one-pod-cell');
  return cards;
}

function Invitation({ membership }: { readonly membership: Membership }): VNode | null {
  const [name, setName] = useState('');
  const [isJoining, setJoining] = useState(false);
  if (membership.member.value || membership.hasDeclined.value) return null;
  const join = async (event: Event): Promise<void> => {
    event.preventDefault();
    if (isJoining) return;
    setJoining(true);
    await membership.join(name);
    setJoining(false);
    if (!membership.member.peek()) return;
    announce('You’ve joined the class.');
    moveFocusOn();
  };
  const decline = (): void => {
    membership.decline();
    moveFocusOn();
  };
  return (
    <form class="class-invitation" aria-label="Join the class" onSubmit={join}>
      <p>
        Join the class? Your instructor will see the name you enter, what you’ve solved, and where you opened
        the solution or picked a wrong answer. If you press “Show the instructor”, they also get that program
        and how it did, and may show it to the room. They get nothing else.
      </p>
      <label>
        Name{' '}
        <input
          maxLength={NAME_CHARS_MAX}
          autocomplete="off"
          placeholder="optional"
          value={name}
          onInput={({ currentTarget }) => setName(currentTarget.value)}
        />
      </label>
      <button type="submit" aria-disabled={isJoining}>
        Join
      </button>
      <button type="button" onClick={decline}>
        Not now
      </button>
      <p role="status">{membership.trouble.value || null}</p>
    </form>
  );
}

/** For a button that's about to disappear. The focus goes to the offer of a handout, or else to the text. */
function moveFocusOn(): void {
  const next =
    document.querySelector<HTMLElement>('section.class-invitation button') ?? document.querySelector('main');
  next?.focus({ preventScroll: true });
}

function MemberLine({ membership }: { readonly membership: Membership }): VNode | null {
  const question = useRef<HTMLDialogElement>(null);
  const member = membership.member.value;
  if (!member) return null;
  const trouble = membership.trouble.value;
  const leave = async (): Promise<void> => {
    question.current?.close();
    await membership.leave();
    if (membership.member.peek()) return;
    announce('You’ve left the class.');
    moveFocusOn();
  };
  return (
    <>
      <p class="class-membership">
        In the class as {member.name || `participant ${member.number}`}{' '}
        <button type="button" onClick={() => question.current?.showModal()}>
          Leave
        </button>
        <span role="status">{trouble && ` ${trouble}`}</span>
      </p>
      <dialog ref={question} class="way-out" aria-label="Leave the class?">
        <h2>Leave the class?</h2>
        <p>
          Your instructor’s computer deletes your name, your results, the code that you sent, and your place
          in the finale. You can’t undo that.
        </p>
        <p>If you’re done for today, close the tab instead. That keeps them all.</p>
        <div class="answers">
          <button type="button" class="main-button" onClick={() => question.current?.close()}>
            Stay
          </button>
          <button type="button" class="plain-button" onClick={leave}>
            Leave and delete
          </button>
        </div>
      </dialog>
    </>
  );
}
