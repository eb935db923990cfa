/**
 * The bar at the top of a participant's page, with their name and a link to the current agenda row. It never
 * navigates automatically.
 */
import type { ReadonlySignal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useEffect, useReducer } from 'preact/hooks';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { isMysteryKey } from '../../explain/mystery-keys.ts';
import type { Attendance } from '../client/attendance.ts';
import { bookUrl } from '../client/class-api.ts';
import { type Member, memberName } from '../client/saved-member.ts';
import type { Seat } from '../protocol/room.ts';
import { ParticipantButtons, type ParticipantProps } from './card-buttons.tsx';
import { findCard } from './find-card.ts';
import { isLinkOpen } from './is-link-open.ts';
import { MysteryHelp } from './mystery-help.tsx';

/** The props of the class's buttons on each of the page's cards. */
export type ClassButtons = ReadonlySignal<readonly ParticipantProps[]>;

interface Props {
  readonly member: Member;
  readonly attendance: Attendance;
  readonly buttons: ClassButtons;
  /** Opens the dialog for the current question, the task's hints, or the end of the workshop. */
  onShow(): void;
}

export function RoomBar({ member, attendance, buttons, onShow }: Props): VNode {
  const [seat, isLost] = [attendance.seat.value, attendance.isDisconnected.value];
  const { moment, link, question, hints } = seat ?? {};
  const questionAction = question?.answer ? 'Show' : 'Vote';
  const taskCard = buttons.value.find(({ cell }) => link?.cell && cell === findCard(link.cell));
  const isOpen = link && isLinkOpen(new URL(bookUrl(link.path)), location);
  const [, redraw] = useReducer<number, Event>((count) => count + 1, 0);
  useEffect(() => {
    addEventListener('hashchange', redraw);
    return () => removeEventListener('hashchange', redraw);
  }, []);
  return (
    <section class="class-bar" aria-label="Your class" data-lost={isLost || undefined}>
      <p aria-live="polite" aria-atomic="true">
        {isLost ? 'Can’t reach the instructor’s computer. Trying again…' : seat && renderStatus(seat)}
      </p>
      <span class="name">{memberName(member)}</span>
      {link && !isOpen && <a href={bookUrl(link.path)}>Open</a>}
      {hints && (
        <button type="button" class="hints-button" onClick={onShow}>
          Hints ({hints.length})
        </button>
      )}
      {taskCard && <ParticipantButtons {...taskCard} isInBar />}
      {isOpen && link.key && isMysteryKey(link.key) && (
        <MysteryHelp mystery={link.key} token={member.token} />
      )}
      {(question || moment?.kind === 'end') && (
        <button type="button" onClick={onShow}>
          {question ? questionAction : 'Save my work'}
        </button>
      )}
    </section>
  );
}

function renderStatus({ moment, link, question, vote, hints }: Seat): ComponentChildren {
  if (moment.kind === 'finale')
    return (
      <>
        Last call: press <b>Enter the contest</b>
      </>
    );
  if (question && !question.answer && vote !== undefined) return 'Your vote has arrived.';
  const questionLabel = question && (question.answer ? 'The answer' : 'A question');
  const title = moment.kind === 'end' ? 'Take your work home' : (questionLabel ?? link?.title);
  if (!title) return 'You’ve joined the class.';
  return (
    <>
      Now:{' '}
      <b>
        <TextWithCode of={title} />
      </b>
      {hints && <span class="visually-hidden">. Hint {hints.length} has arrived.</span>}
    </>
  );
}
