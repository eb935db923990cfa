/** Groups the participants by their progress on a task, so that the instructor sees who needs help. */

import { chapterTaskKey } from '../../explain/progress-keys.ts';
import type { AgendaRow } from '../agenda/agenda.ts';
import type { ClassState } from '../instructor/instructor.ts';
import { formatParticipantName } from '../instructor/results.ts';
import { chapterOfCard, isStageCard } from '../protocol/chapter-cards.ts';
import type { ParticipantActivity, RoomMember } from '../protocol/room.ts';
import type { Submission } from '../protocol/shared-code.ts';

export interface RoomPerson extends RoomMember {
  readonly name: string;
  /** The newest code that they've sent for this task. */
  readonly submission: Submission | undefined;
}

/** Someone is `stuck` if they have an error or a near miss, or are still on an earlier puzzle. */
export type GroupKind = (typeof ORDER)[number];

/** Each list starts with the person whose state has lasted longest. */
export interface RoomGroups {
  /** The participants who are waiting for help, grouped by verdict. */
  readonly askedForHelp: readonly { readonly verdict: string; readonly people: readonly RoomPerson[] }[];
  readonly others: readonly { readonly kind: GroupKind; readonly people: readonly RoomPerson[] }[];
}

/** The order of the groups, starting with the people who need the instructor most. */
const ORDER = ['stuck', 'not started', 'trying', 'offline', 'done'] as const;

const kindOf = ({ activity, earlierTitle }: RoomMember): GroupKind =>
  earlierTitle || activity === 'has an error' || activity === 'near miss' ? 'stuck' : activity;

/** @param submissions only the submissions for the current task's card, oldest first */
export function groupParticipants(
  people: readonly RoomMember[],
  participants: ClassState['participants'],
  submissions: readonly Submission[],
  goals: ClassState['plan']['goals'] = [],
): RoomGroups {
  const all = participants.map((participant) => {
    const { number } = participant;
    const member: RoomMember = people.find((each) => each.number === number) ?? {
      number,
      activity: 'not started',
    };
    const submission = submissions.findLast((each) => each.participant === number);
    // The verdict is about the code that was sent, so an edit makes it obsolete.
    const verdict = member.hasEdited ? 'The code has changed since they asked.' : (submission?.verdict ?? '');
    const chapter = chapterOfCard(submission?.cell);
    const isWarmUp = chapter && submission?.task === chapterTaskKey(chapter.warmUp.id);
    const furtherTask = isWarmUp ? undefined : goals.find(({ cell }) => cell === submission?.task);
    // A request from another stage of the card is listed too, so its verdict has to say which one it's about.
    const stage = furtherTask && isStageCard(submission?.cell ?? '') ? `${furtherTask.title} ` : '';
    const topic = furtherTask ? `, about “${furtherTask.title}”` : '';
    return {
      ...member,
      name: formatParticipantName(participant, participants),
      submission,
      verdict: chapter ? `Asked in chapter ${chapter.number}${topic}. ${verdict}` : stage + verdict,
    };
  });
  all.sort((a, b) => (b.seconds ?? 0) - (a.seconds ?? 0));
  const asking = all.filter(({ submission, activity }) => submission && needsHelp(submission, activity));
  const verdicts = new Set(asking.map(({ verdict }) => verdict));
  return {
    askedForHelp: [...verdicts].map((verdict) => ({
      verdict,
      people: asking.filter((person) => person.verdict === verdict),
    })),
    others: ORDER.map((kind) => ({
      kind,
      people: all.filter((person) => kindOf(person) === kind && !asking.includes(person)),
    })).filter((group) => group.people.length > 0),
  };
}

/** Returns the numbers of the participants who haven't solved the last task before a row. */
export function findUnfinished(
  rows: readonly AgendaRow[],
  row: AgendaRow,
  participants: ClassState['participants'],
): number[] {
  const key = rows.slice(0, rows.indexOf(row)).findLast((each) => each.kind === 'task')?.task.key;
  return participants
    .filter(({ solved }) => key && !solved.some(({ cell }) => cell === key))
    .map(({ number }) => number);
}

/** Returns what follows a name, such as "near miss, 4 min". It leaves out a state that the group's heading has. */
export function describeProgress(person: RoomMember, hasHeading: boolean): string {
  const { activity, seconds, earlierTitle } = person;
  if (seconds === undefined) return '';
  const place = earlierTitle && `still on ${earlierTitle.split(':')[0]}`;
  const state = (!hasHeading || kindOf(person) === 'stuck') && activity;
  const time = seconds < 60 ? `${seconds - (seconds % 10)} s` : `${Math.floor(seconds / 60)} min`;
  return [place, state, time].filter(Boolean).join(', ');
}

function needsHelp({ purpose, isOutdated, isHandled }: Submission, activity: ParticipantActivity): boolean {
  if (isHandled) return false;
  // Someone who's done can still ask, such as about the next goal, or after entering the contest.
  return purpose ? purpose === 'help' && !isOutdated : activity !== 'done';
}
