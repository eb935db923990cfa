/**
 * Keeps a member's page in sync with the class: shows the class bar and dialog, and reports their activity.
 */
import './in-room.css';
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { VNode } from 'preact';
import { mount } from '../../browser/base/dom/mount.ts';
import { Attendance } from '../client/attendance.ts';
import type { Membership } from '../client/membership.ts';
import type { Member } from '../client/saved-member.ts';
import type { Seat } from '../protocol/room.ts';
import { Farewell } from './farewell.tsx';
import { reportActivity } from './report-activity.ts';
import { RevealedHints } from './revealed-hints.tsx';
import { type ClassButtons, RoomBar } from './room-bar.tsx';
import { createSheetState, RoomSheet, type RoomSheetState } from './room-sheet.tsx';
import { Vote } from './vote.tsx';

/** Returns a signal with the member's latest `Seat`. */
export function followRoom(membership: Membership, buttons: ClassButtons): ReadonlySignal<Seat | undefined> {
  const attendance = signal<Attendance | undefined>(undefined);
  let stop: AbortController | undefined;
  computed(() => membership.member.value?.followsRoom && membership.member.value.token).subscribe(() => {
    stop?.abort();
    stop = new AbortController();
    const member = membership.member.peek();
    document.documentElement.toggleAttribute('data-in-room', member?.followsRoom === true);
    if (!member?.followsRoom) return;
    attendance.value = new Attendance(member.token, () => membership.forget(member.token));
    enterRoom(member, attendance.value, buttons, stop.signal);
  });
  return computed(() => attendance.value?.seat.value);
}

function enterRoom(member: Member, attendance: Attendance, buttons: ClassButtons, stop: AbortSignal): void {
  const sheet = createSheetState(attendance.seat, stop);
  const cleanups = [
    mount(<RoomBar member={member} attendance={attendance} buttons={buttons} onShow={sheet.open} />, (host) =>
      document.querySelector('body > .bar')?.prepend(host),
    ),
    // Mount the dialog outside the header, which can be hidden while a phone's keyboard is open.
    mount(<RowSheet attendance={attendance} sheet={sheet} />, (host) => document.body.append(host)),
    reportActivity(member.token, attendance.seat),
  ];
  for (const cleanup of cleanups) stop.addEventListener('abort', cleanup);
  listenWhileVisible(attendance, stop);
}

/**
 * Keeps the event stream open only while the tab is visible, because browsers allow just six connections per
 * server.
 */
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
  readonly sheet: RoomSheetState;
}): VNode | null {
  const seat = attendance.seat.value;
  if (!seat || !sheet.isOpen.value) return null;
  const { moment, question, hints } = seat;
  if (hints)
    return (
      <RoomSheet onClose={sheet.close}>
        <RevealedHints hints={hints} />
      </RoomSheet>
    );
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
