/** The presenter's view of the room: who has joined, how they've voted, and who needs help. */

import { type Signal, useSignal } from '@preact/signals';
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { isServedByClassServer } from '../../browser/base/dom/has-class.ts';
import { type CatalogQuestion, type CatalogTask, CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { taskOf } from '../agenda/slide-task.ts';
import { CodeLinks } from '../instructor/code-links.tsx';
import type { ClassState, Instructor } from '../instructor/instructor.ts';
import { SendAnswer } from '../instructor/send-answer.tsx';
import { draftKeyOf } from '../protocol/chapter-cards.ts';
import { cardOfCode } from '../protocol/shared-code.ts';
import { labelForCount } from '../slides/count-labels.ts';
import { ContestPanel } from './contest-panel.tsx';
import { JoinAddress } from './join-address.tsx';
import {
  describeProgress,
  findUnfinished,
  type GroupKind,
  groupParticipants,
  type RoomPerson,
} from './room-groups.ts';
import { RoomNotices } from './room-notices.tsx';
import { SkipOffer } from './skip-offer.tsx';
import type { TeachingSession } from './teaching.tsx';

interface ClassProps {
  readonly instructor: Instructor;
  readonly state: ClassState;
}

export function RoomColumn({ teaching }: { readonly teaching: TeachingSession }): VNode {
  const instructor = teaching.instructor.value;
  const [state, error] = [instructor?.state.value, instructor?.error.value];
  return (
    <section class="room-column" aria-label="The room" tabIndex={0}>
      {error && (
        <p role="alert">
          <TextWithCode of={`${error} The slides keep working.`} />
        </p>
      )}
      <RoomNotices teaching={teaching} />
      <SkipOffer teaching={teaching} />
      {instructor && state ? (
        <ClassPanel teaching={teaching} instructor={instructor} state={state} />
      ) : (
        !error && <NoClass />
      )}
    </section>
  );
}

const NoClass = (): VNode =>
  isServedByClassServer() ? (
    <>
      <h2>This browser doesn’t have the key</h2>
      <p>
        To move the room, open the address that ends in <code>#key=…</code>. The server’s terminal shows it.
      </p>
    </>
  ) : (
    <>
      <h2>No class server</h2>
      <p>The slides work without one. People vote by a show of hands, and open the tasks themselves.</p>
      <p>
        With the server, they vote on their own devices, you see who is stuck, and their plugins are ranked.
        Start it in the <a href="../workshop/#what-you-need">workshop pack</a>, and open the address that it
        prints:
      </p>
      <pre>
        <code>node serve.mjs --class</code>
      </pre>
    </>
  );

function ClassPanel({ teaching, ...props }: ClassProps & { readonly teaching: TeachingSession }): VNode {
  const { row, slide } = teaching.show;
  const isContest = row.kind === 'finale' || (row.kind === 'task' && row.task.id === CONTEST_TASK_ID);
  const task = slide.kind === 'last-call' && taskOf(slide, teaching.show.catalog.value);
  if (task) return <Progress {...props} task={task} />;
  if (isContest && slide.kind !== 'task')
    return <ContestPanel {...props} isFinale={row.kind === 'finale'} isRanking />;
  if ('question' in slide) return <Votes {...props} question={slide.question} />;
  if (row.kind === 'task') return <Progress {...props} task={row.task} />;
  return (
    <>
      {row.kind === 'join' && props.instructor.ranking.hasFinale && (
        <p role="alert">
          This class has already had its finale. To start a new class, press <b>Delete all</b> in the tab
          Results.
        </p>
      )}
      <Attendance {...props} teaching={teaching} />
    </>
  );
}

function Attendance({
  instructor,
  state,
  teaching,
}: ClassProps & { readonly teaching: TeachingSession }): VNode {
  const names = { instructor, state, selected: useSignal<number>() };
  const { participants, submissions } = state;
  const { row } = teaching.show;
  const offeredAnswers = submissions.filter(
    ({ cell, purpose }) => row.kind === 'task-answer' && cell === row.task.cell && purpose === 'answer',
  );
  const { others } = groupParticipants(instructor.room?.people ?? [], participants, offeredAnswers);
  const peopleWho = (isOffline: boolean): RoomPerson[] =>
    others.filter(({ kind }) => (kind === 'offline') === isOffline).flatMap(({ people }) => people);
  const offline = peopleWho(true);
  const unfinished = findUnfinished(teaching.show.agenda.rows, row, participants);
  const isBehind = ({ number }: RoomPerson): boolean => unfinished.includes(number);
  const behind = peopleWho(false).filter(isBehind);
  return (
    <>
      <h2>
        {participants.length === 0
          ? 'No one has joined yet'
          : `${participants.length} ${participants.length === 1 ? 'has' : 'have'} joined`}
      </h2>
      {row.kind === 'task-answer' && <RoomAnswer instructor={instructor} task={row.task} />}
      <JoinAddress teaching={teaching} />
      <Names {...names} people={peopleWho(false).filter((person) => !isBehind(person))} />
      {behind.length > 0 && (
        <Group {...names} kind="trying" label="didn’t finish the last task" people={behind} />
      )}
      {offline.length > 0 && <Group {...names} kind="offline" people={offline} />}
    </>
  );
}

function Votes({ instructor, state, question }: ClassProps & { readonly question: CatalogQuestion }): VNode {
  const votes = instructor.room?.votes ?? [];
  const total = votes.reduce((sum, count) => sum + count, 0);
  return (
    <>
      <h2>
        {total} of {state.participants.length} {labelForCount('voted', total)}
      </h2>
      <ol class="votes" type="A">
        {question.choices.map(({ says, isRight }, index) => (
          <li key={index} data-right={isRight || undefined}>
            <TextWithCode of={says} /> {isRight && '✓'}
            <span>
              <meter aria-hidden="true" max={Math.max(1, total)} value={votes[index] ?? 0} />{' '}
              <b>{votes[index] ?? 0}</b>
            </span>
          </li>
        ))}
      </ol>
    </>
  );
}

function Progress({ task, ...props }: ClassProps & { readonly task: CatalogTask }): VNode {
  const names = { ...props, selected: useSignal<number>() };
  const { participants, submissions } = props.state;
  const isContest = task.id === CONTEST_TASK_ID;
  const people = props.instructor.room?.people ?? [];
  const done = people.filter(({ activity }) => activity === 'done').map(({ number }) => number);
  // Someone who's stuck in one chapter may be stuck in the next, so show their request until they're done.
  const sent = submissions.filter(
    ({ cell, participant, purpose, isOutdated, isHandled }) =>
      cell === (task.cell ?? task.key) ||
      (purpose === 'help' &&
        !isOutdated &&
        !isHandled &&
        !done.includes(participant) &&
        draftKeyOf(cell) === draftKeyOf(task.cell ?? '')),
  );
  const { askedForHelp, others } = groupParticipants(people, participants, sent, props.state.plan.goals);
  const asking = askedForHelp.flatMap(({ people }) => people).length;
  return (
    <>
      {isContest ? (
        <ContestPanel {...props} isFinale={false} isRanking={false} />
      ) : (
        <h2>
          {done.length} of {participants.length} {labelForCount('done', done.length)}
        </h2>
      )}
      {!isContest && <RoomAnswer instructor={props.instructor} task={task} />}
      {asking > 0 && (
        <div class="asked-for-help">
          <h3>{asking} asked for help</h3>
          {askedForHelp.map(({ verdict, people }) => (
            <div key={verdict}>
              <p>{verdict}</p>
              <Names {...names} people={people} isWaitingForHelp />
            </div>
          ))}
        </div>
      )}
      {others.map((group) => (
        <Group
          key={group.kind}
          {...names}
          {...group}
          label={isContest && group.kind === 'done' ? 'entered' : undefined}
        />
      ))}
      {sent.length > 0 && <p class="note">Names in a frame have sent their code. Select one to see it.</p>}
    </>
  );
}

/** A mystery has no card, so there's nowhere to put its answer. */
const RoomAnswer = ({
  instructor,
  task,
}: Pick<ClassProps, 'instructor'> & { readonly task: CatalogTask }): VNode | null =>
  task.cell && task.answer.length > 0 ? (
    <SendAnswer key={task.id} instructor={instructor} task={task.id} />
  ) : null;

interface NamesProps extends ClassProps {
  readonly people: readonly RoomPerson[];
  /**
   * The number of the participant whose name the instructor has clicked. All lists of names share this signal, so
   * that the selection stays when a name moves to another list, such as from "asked for help" to "done".
   */
  readonly selected: Signal<number | undefined>;
}

const Group = ({
  kind,
  label,
  ...props
}: NamesProps & { readonly kind: GroupKind; readonly label?: string | undefined }): VNode => (
  <div data-group={kind}>
    <h3>
      {props.people.length} {label ?? labelForCount(kind, props.people.length)}
    </h3>
    <Names {...props} />
  </div>
);

function Names({
  instructor,
  state,
  people,
  selected,
  isWaitingForHelp,
}: NamesProps & { readonly isWaitingForHelp?: true }): VNode {
  const submission = people.find(({ number }) => number === selected.value)?.submission;
  const card = submission && cardOfCode(state.plan.cards, submission.cell);
  return (
    <>
      <ul class="names" role="list">
        {people.map(({ name, submission: sent, ...person }) => (
          <li key={person.number}>
            {sent ? (
              <button
                type="button"
                aria-expanded={person.number === selected.value}
                onClick={() =>
                  (selected.value = person.number === selected.value ? undefined : person.number)
                }
              >
                {name}
              </button>
            ) : (
              <span>{name}</span>
            )}
            <small>{describeProgress(person, !isWaitingForHelp)}</small>
            {sent && isWaitingForHelp && (
              <button
                type="button"
                class="handled"
                aria-label={`Mark as handled: ${name}`}
                onClick={() => instructor.markHandled(sent)}
              >
                Mark as handled
              </button>
            )}
          </li>
        ))}
      </ul>
      {submission && card && <CodeLinks instructor={instructor} card={card} submission={submission} />}
    </>
  );
}
