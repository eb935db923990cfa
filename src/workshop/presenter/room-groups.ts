/** Groups the participants by their progress on a task, so that the instructor sees who needs help. */

import { chapterTaskKey } from '../../explain/progress-keys.ts';
import type { ClassState } from '../instructor/instructor.ts';
import { formatParticipantName } from '../instructor/results.ts';
import { chapterOfCard, isStageCard } from '../protocol/chapter-cards.ts';
import type { ParticipantActivity, Room } from '../protocol/room.ts';
import type { Submission } from '../protocol/shared-code.ts';

export interface RoomPerson {
  readonly number: number;
  readonly name: string;
  /** The newest code that they've sent for this task. */
  readonly submission: Submission | undefined;
}

export interface RoomGroups {
  /** The participants who are waiting for help, grouped by verdict. The largest group comes first. */
  readonly askedForHelp: readonly { readonly verdict: string; readonly people: readonly RoomPerson[] }[];
  readonly others: readonly {
    readonly activity: ParticipantActivity;
    readonly people: readonly RoomPerson[];
  }[];
}

/** The order of the groups, starting with the people who need the instructor most. */
const ORDER: readonly ParticipantActivity[] = ['error', 'trying', 'not-started', 'offline', 'done'];

/** @param submissions only the submissions for the current task's card, oldest first */
export function groupParticipants(
  people: Room['people'],
  participants: ClassState['participants'],
  submissions: readonly Submission[],
  goals: ClassState['plan']['goals'] = [],
): RoomGroups {
  const all = participants.map((participant) => {
    const { activity = 'not-started', hasEdited } =
      people.find(({ number }) => number === participant.number) ?? {};
    const submission = submissions.findLast((each) => each.participant === participant.number);
    // The verdict is about the code that was sent, so an edit makes it obsolete.
    const verdict = hasEdited ? describeEdit(activity) : (submission?.verdict ?? '');
    const chapter = chapterOfCard(submission?.cell);
    const isWarmUp = chapter && submission?.task === chapterTaskKey(chapter.warmUp.id);
    const furtherTask = isWarmUp ? undefined : goals.find(({ cell }) => cell === submission?.task);
    // A request from another stage of the card is listed too, so its verdict has to say which one it's about.
    const stage = furtherTask && isStageCard(submission?.cell ?? '') ? `${furtherTask.title} ` : '';
    const topic = furtherTask ? `, about “${furtherTask.title}”` : '';
    return {
      number: participant.number,
      name: formatParticipantName(participant, participants),
      submission,
      activity,
      verdict: chapter ? `Asked in chapter ${chapter.number}${topic}. ${verdict}` : stage + verdict,
    };
  });
  const asking = all.filter(({ submission, activity }) => submission && needsHelp(submission, activity));
  const verdicts = new Set(asking.map(({ verdict }) => verdict));
  return {
    askedForHelp: [...verdicts]
      .map((verdict) => ({
        verdict,
        people: asking.filter((person) => person.verdict === verdict),
      }))
      .sort((a, b) => b.people.length - a.people.length),
    others: ORDER.map((activity) => ({
      activity,
      people: all.filter((person) => person.activity === activity && !asking.includes(person)),
    })).filter((group) => group.people.length > 0),
  };
}

const describeEdit = (activity: ParticipantActivity): string =>
  `The code has changed since they asked${activity === 'error' ? ', and it has an error' : ''}.`;

function needsHelp({ purpose, isOutdated, isHandled }: Submission, activity: ParticipantActivity): boolean {
  if (isHandled) return false;
  // Someone who's done can still ask, such as about the next goal, or after entering the contest.
  return purpose ? purpose === 'help' && !isOutdated : activity !== 'done';
}
