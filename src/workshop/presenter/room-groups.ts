/** Groups the participants by their progress on a task, so that the instructor sees who needs help. */

import { chapterTaskKey } from '../../explain/progress-keys.ts';
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import type { ClassState } from '../instructor/instructor.ts';
import { formatParticipantName, hasSolved } from '../instructor/results.ts';
import { chapterOfCard, draftKeyOf, isStageCard } from '../protocol/chapter-cards.ts';
import type { ClassPlan } from '../protocol/contents.ts';
import { isContestGoal } from '../protocol/contest-entries.ts';
import type { ParticipantActivity, RoomMember } from '../protocol/room.ts';
import { isPassing, type Submission } from '../protocol/shared-code.ts';
import { indexTasks } from '../protocol/tasks.ts';
import { progressOf, type ShowState } from './show-state.ts';

export interface RoomPerson extends RoomMember {
  readonly name: string;
  /** Their newest request for help, or else the newest code that they've sent for this task. */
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

export const kindOf = ({ activity, earlierTitle }: RoomMember): GroupKind =>
  earlierTitle || activity === 'has an error' || activity === 'near miss' ? 'stuck' : activity;

/**
 * Returns the submissions to show in a row: those for its task, and then all open requests for help.
 * @param tasks the book's tasks, in order
 */
export function selectSubmissions(
  { submissions, participants }: Omit<ClassState, 'plan'>,
  tasks: readonly CatalogTask[],
  task: CatalogTask | undefined,
): Submission[] {
  const isOpenRequest = (request: Submission): boolean => {
    if (request.purpose !== 'help' || request.isOutdated || request.isHandled) return false;
    // Someone who has since solved a later chapter or puzzle no longer needs help with this one.
    const later = tasks
      .slice(tasks.findLastIndex(({ cell }) => cell === request.cell) + 1)
      .filter(({ cell = '' }) => draftKeyOf(cell) === draftKeyOf(request.cell));
    return !participants
      .find(({ number }) => number === request.participant)
      ?.solved.some(({ cell, at }) => at >= request.at && later.some(({ key }) => key === cell));
  };
  const requests = submissions.filter(isOpenRequest);
  const forTask = submissions.filter((each) => each.cell === (task?.cell ?? task?.key));
  return [...forTask.filter((each) => !requests.includes(each)), ...requests];
}

/** Says what a request for help is about, unless the presenter already shows that. */
function describeTopic(
  { cell, task }: Submission,
  plan: ClassPlan,
  current: CatalogTask | undefined,
): string {
  const chapter = chapterOfCard(cell);
  const title = indexTasks(plan, plan.own).get(task)?.title;
  if (chapter) {
    const isFurtherTask = title && task !== chapterTaskKey(chapter.warmUp.id);
    return `Asked in chapter ${chapter.number}${isFurtherTask ? `, about “${title}”` : ''}. `;
  }
  if (title && isStageCard(cell)) return `${title} `;
  if (cell === (current?.cell ?? current?.key)) return '';
  return `Asked in “${plan.cards.find((card) => card.cell === cell)?.title ?? title ?? cell}”. `;
}

/** @param state its `submissions` come from `selectSubmissions` */
export function groupParticipants(
  people: readonly RoomMember[],
  { participants, submissions, plan }: ClassState,
  task?: CatalogTask,
): RoomGroups {
  const all = participants.map((participant) => {
    const { number } = participant;
    const member: RoomMember = people.find((each) => each.number === number) ?? {
      number,
      activity: 'not started',
    };
    const submission = submissions.findLast((each) => each.participant === number);
    // The verdict is about the code that was sent, so an edit of that code makes it obsolete.
    const isObsolete =
      member.hasEdited && draftKeyOf(submission?.cell ?? '') === draftKeyOf(task?.cell ?? '');
    const verdict = isObsolete ? 'The code has changed since they asked.' : submission?.verdict;
    return {
      ...member,
      name: formatParticipantName(participant, participants),
      submission,
      verdict: submission ? describeTopic(submission, plan, task) + verdict : '',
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

/** A task that's left sooner, before anyone has solved it, counts as skipped. */
const TASK_MS_MIN = 30_000;

/** Returns the last task that the class has worked on before a row, and the numbers of those who didn't solve it. */
export function findUnfinished(
  { agenda: { rows }, row, state }: { agenda: Pick<Agenda, 'rows'>; row: AgendaRow; state: ShowState },
  { participants, plan }: Omit<ClassState, 'submissions'>,
): { readonly title: string; readonly numbers: readonly number[] } | undefined {
  const last = rows
    .slice(0, rows.indexOf(row))
    .filter((each) => each.kind === 'task')
    .findLast(({ key: rowKey, task: { id, key = id } }) => {
      const { lastSlide, spentMs } = progressOf(state, rowKey);
      const wasBrief = lastSlide !== undefined && spentMs < TASK_MS_MIN;
      return key in plan.assigned && (!wasBrief || participants.some((each) => hasSolved(each, key)));
    });
  const key = last?.task.key;
  if (!key || isContestGoal(key)) return undefined;
  const numbers = participants.filter((each) => !hasSolved(each, key)).map(({ number }) => number);
  return { title: last.title, numbers };
}

/** Returns what follows a name, such as "near miss, 4 min". It leaves out a state that the group's heading has. */
export function describeProgress(person: RoomMember, hasHeading: boolean): string {
  const { activity, seconds, earlierTitle } = person;
  if (seconds === undefined) return !hasHeading && activity === 'offline' ? activity : '';
  const place = earlierTitle && `still on ${earlierTitle.split(':')[0]}`;
  const state = (!hasHeading || kindOf(person) === 'stuck') && activity;
  const time = seconds < 60 ? `${seconds - (seconds % 10)} s` : `${Math.floor(seconds / 60)} min`;
  return [place, state, time].filter(Boolean).join(', ');
}

function needsHelp(
  { purpose, verdict, isOutdated, isHandled }: Submission,
  activity: ParticipantActivity,
): boolean {
  if (isHandled || isOutdated) return false;
  // Someone who's done can still ask, such as about the next goal, or after entering the contest.
  return purpose ? purpose === 'help' : activity !== 'done' && !isPassing(verdict);
}
