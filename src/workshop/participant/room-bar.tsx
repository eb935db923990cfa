/** A member's bar, which has their name and offers the room's current row. It never navigates by itself. */
import type { ComponentChildren, VNode } from 'preact';
import { Words } from '../../browser/base/code/words.tsx';
import { bookAddress } from '../client/ask-server.ts';
import type { Attendance } from '../client/attendance.ts';
import type { RowLink, Seat } from '../protocol/room.ts';

interface Props {
  readonly name: string;
  readonly attendance: Attendance;
  /** Opens the row's dialog. */
  onShow(): void;
}

export function RoomBar({ name, attendance, onShow }: Props): VNode {
  const [seat, isLost] = [attendance.seat.value, attendance.isLost.value];
  const { moment, link, question } = seat ?? {};
  return (
    <section class="class-bar" aria-label="Your class" data-lost={isLost || undefined}>
      <p role="status">
        {isLost ? 'Can’t reach the instructor’s computer. Trying again…' : seat && wordsOn(seat)}
      </p>
      <span>{name}</span>
      {link && !isHere(link) && <a href={bookAddress(link.path)}>Open</a>}
      {(question || moment?.kind === 'end') && (
        <button type="button" onClick={onShow}>
          {question && !question.answer ? 'Vote' : 'Show'}
        </button>
      )}
    </section>
  );
}

/** A link with a fragment still leads somewhere on its own page. */
const isHere = ({ path }: RowLink): boolean => bookAddress(path) === location.origin + location.pathname;

function wordsOn({ moment, link, question, vote }: Seat): ComponentChildren {
  if (moment.kind === 'finale')
    return (
      <>
        Last call: send your plugin with <b>Show the instructor</b>
      </>
    );
  if (question && !question.answer && vote !== undefined) return 'Your vote has arrived.';
  const asked = question && (question.answer ? 'The answer' : 'A question');
  const title = moment.kind === 'end' ? 'Take your work home' : (asked ?? link?.title);
  if (!title) return 'You’ve joined the class.';
  return (
    <>
      Now:{' '}
      <b>
        <Words of={title} />
      </b>
    </>
  );
}
