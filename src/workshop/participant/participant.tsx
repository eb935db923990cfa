/**
 * Adds a participant's widgets to the page: the invitation, the class bar, handouts, and a line in the
 * footer. This module only loads if there's a class.
 */
import { whileOpening } from '../../browser/base/dom/opening.ts';
import './participant.css';
import { computed, signal } from '@preact/signals';
import { mount } from '../../browser/base/dom/mount.ts';
import { pageProgress } from '../../browser/state/saved-work/progress.ts';
import type { CellElement } from '../../browser/widgets/cell/cell-element.tsx';
import { isInstructor } from '../client/instructor-key.ts';
import { subscribeToLesson } from '../client/lesson.ts';
import { Membership } from '../client/membership.ts';
import { InstructorButtons, ParticipantButtons, type ParticipantProps } from './card-buttons.tsx';
import { CONTEST_CELL } from './contest.ts';
import { AllHandouts, HandoutOffer, openLinkedHandout } from './handouts.tsx';
import { createChoiceApplier } from './hidden-steps.tsx';
import { followRoom } from './in-room.tsx';
import { Invitation, MemberLine } from './joining.tsx';
import { showPracticeBills } from './own-bills.tsx';

export async function mountClassWidgets(): Promise<void> {
  subscribeToLesson(createChoiceApplier());
  if (await isInstructor()) {
    for (const { cell } of await findClassCards()) {
      if (cell.source.key === CONTEST_CELL) showPracticeBills(cell);
      cell.liveClass.value = { buttons: <InstructorButtons cell={cell} /> };
    }
    return;
  }
  const membership = new Membership(pageProgress());
  // Mount these right after the skip link, so that they come before the text in the tab order.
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
  mount(<AllHandouts />, (host) => document.querySelector('.contents-menu nav')?.prepend(host));
  membership.start();
  const buttons = signal<readonly ParticipantProps[]>([]);
  const seat = followRoom(membership, buttons);
  const classTask = computed(() => (seat.value?.moment.kind === 'task' ? seat.value.moment.id : undefined));
  const cards = await findClassCards();
  buttons.value = cards.map(({ cell }) => {
    const practice = cell.source.key === CONTEST_CELL ? showPracticeBills(cell) : undefined;
    const props = { cell, practice, membership, seat };
    cell.liveClass.value = { buttons: <ParticipantButtons {...props} />, task: classTask };
    return props;
  });
  addEventListener('hashchange', () => whileOpening(openLinkedHandout()));
  await openLinkedHandout();
}

/**
 * Finds the cards in a chapter, a step, a puzzle, the night or the course, and waits until they're ready.
 * Skips other cards, such as the playground's, because the class server doesn't know them.
 */
async function findClassCards(): Promise<CellElement[]> {
  const cards = [
    ...document.querySelectorAll<CellElement>(
      '[data-step] one-pod-cell, one-pod-cell:is([id^="small/"], [id^="cluster/"], [id^="night/"], [data-stage])',
    ),
  ];
  if (cards.length > 0) await customElements.whenDefined('one-pod-cell');
  return cards;
}
