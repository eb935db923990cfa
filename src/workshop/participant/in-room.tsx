/** While someone is a member, their page follows the room: it has the bar and the dialog, and reports their activity. */
import './in-room.css';
import { computed } from '@preact/signals';
import type { VNode } from 'preact';
import { mount } from '../../browser/base/dom/mount.ts';
import { Attendance } from '../client/attendance.ts';
import type { Membership } from '../client/membership.ts';
import { type Member, memberName } from '../client/saved-member.ts';
import { Farewell } from './farewell.tsx';
import { reportActivity } from './own-activity.ts';
import { RoomBar } from './room-bar.tsx';
import { RoomSheet, type Sheet, sheetFor } from './room-sheet.tsx';
import { Vote } from './vote.tsx';

export function followRoom(membership: Membership): void {
  let stop: AbortController | undefined;
  computed(() => membership.member.value?.followsRoom && membership.member.value.token).subscribe(() => {
    stop?.abort();
    stop = new AbortController();
    const member = membership.member.peek();
    document.documentElement.toggleAttribute('data-in-room', member?.followsRoom === true);
    if (member?.followsRoom) enter(member, () => membership.forget(member.token), stop.signal);
  });
}

function enter(member: Member, onRemoved: () => void, stop: AbortSignal): void {
  const attendance = new Attendance(member.token, onRemoved);
  const sheet = sheetFor(attendance.seat, stop);
  const endings = [
    mount(<RoomBar name={memberName(member)} attendance={attendance} onShow={sheet.open} />, (host) =>
      document.querySelector('body > .bar')?.prepend(host),
    ),
    // Not in the header, which a phone's keyboard can hide.
    mount(<RowSheet attendance={attendance} sheet={sheet} />, (host) => document.body.append(host)),
    reportActivity(member.token, attendance.seat),
  ];
  for (const end of endings) stop.addEventListener('abort', end);
  listenWhileVisible(attendance, stop);
}

/** A browser only opens six connections to a server, so a hidden tab gives its own up. */
function listenWhileVisible(attendance: Attendance, stop: AbortSignal): void {
  let listening: AbortController | undefined;
  const restart = (): void => {
    listening?.abort();
    listening = new AbortController();
    if (!document.hidden && !stop.aborted) void attendance.listen(listening.signal);
  };
  restart();
  document.addEventListener('visibilitychange', restart, { signal: stop });
  stop.addEventListener('abort', restart);
}

function RowSheet({
  attendance,
  sheet,
}: {
  readonly attendance: Attendance;
  readonly sheet: Sheet;
}): VNode | null {
  const seat = attendance.seat.value;
  if (!seat || !sheet.isOpen.value) return null;
  const { moment, question } = seat;
  return (
    <RoomSheet key={question?.key} onClose={sheet.close}>
      {moment.kind === 'question' && question ? (
        <Vote id={moment.id} question={question} attendance={attendance} />
      ) : (
        <Farewell seat={seat} />
      )}
    </RoomSheet>
  );
}
