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
import { cardOfCode } from '../protocol/shared-code.ts';
import { labelForCount } from '../slides/count-labels.ts';
import { ContestPanel } from './contest-panel.tsx';
import { JoinAddress } from './join-address.tsx';
import {
  describeProgress,
  findUnfinished,
  type GroupKind,
  groupParticipants,
  kindOf,
  type RoomGroups,
  type RoomPerson,
  selectSubmissions,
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

interface PanelProps extends Omit<NamesProps, 'people'> {
  readonly groups: RoomGroups;
}

function ClassPanel({ teaching, ...rest }: ClassProps & { readonly teaching: TeachingSession }): VNode {
  const { row, slide, catalog } = teaching.show;
  const { instructor, state } = rest;
  const task = taskOf(slide, catalog.value) ?? ('task' in row ? row.task : undefined);
  const submissions = selectSubmissions(state, catalog.value.tasks, task);
  const groups = groupParticipants(instructor.room?.people ?? [], { ...state, submissions }, task);
  const props = { ...rest, groups, selected: useSignal<number>() };
  if (task && (slide.kind === 'task' || slide.kind === 'last-call'))
    return <Progress {...props} task={task} />;
  if (row.kind === 'finale' || row.kind === 'task')
    return (
      <ContestPanel {...rest} isFinale={row.kind === 'finale'} isRanking>
        <HelpRequests {...props} />
      </ContestPanel>
    );
  if ('question' in slide)
    return (
      <>
        <Votes {...rest} question={slide.question} />
        <HelpRequests {...props} />
      </>
    );
  return (
    <>
      {row.kind === 'join' && instructor.ranking.hasFinale && (
        <p role="alert">
          This class has already had its finale. To start a new class, press <b>Delete all</b> in the tab
          Results.
        </p>
      )}
      <Attendance {...props} teaching={teaching} />
    </>
  );
}

function HelpRequests({ groups: { askedForHelp }, ...names }: PanelProps): VNode | null {
  if (askedForHelp.length === 0) return null;
  return (
    <div class="asked-for-help">
      <h3>{askedForHelp.flatMap(({ people }) => people).length} asked for help</h3>
      {askedForHelp.map(({ verdict, people }) => (
        <div key={verdict}>
          <p>{verdict}</p>
          <Names {...names} people={people} heading="asked for help" />
        </div>
      ))}
    </div>
  );
}

function Attendance({ teaching, ...props }: PanelProps & { readonly teaching: TeachingSession }): VNode {
  const { instructor, state, groups } = props;
  const { participants } = state;
  const { row } = teaching.show;
  const unfinished = findUnfinished(teaching.show, state);
  const isBehind = ({ number }: RoomPerson): boolean => unfinished?.numbers.includes(number) === true;
  const others = groups.others.flatMap(({ people }) => people);
  // A request for help already has its author's code, so only the name appears again here.
  const asking = groups.askedForHelp
    .flatMap(({ people }) => people)
    .map((person) => ({ ...person, submission: undefined }));
  const behind = [...asking, ...others].filter(isBehind);
  const rest = others.filter((person) => !isBehind(person));
  const offline = rest.filter(({ activity }) => activity === 'offline');
  return (
    <>
      <h2>
        {participants.length === 0
          ? 'No one has joined yet'
          : `${participants.length} ${participants.length === 1 ? 'has' : 'have'} joined`}
      </h2>
      {row.kind === 'task-answer' && <RoomAnswer instructor={instructor} task={row.task} />}
      <JoinAddress teaching={teaching} />
      <HelpRequests {...props} />
      <Names {...props} people={rest.filter((person) => !offline.includes(person))} />
      {behind.length > 0 && (
        <div>
          <h3>
            <TextWithCode of={`${behind.length} didn’t finish “${unfinished?.title}”`} />
          </h3>
          <Names {...props} people={behind} />
        </div>
      )}
      {offline.length > 0 && <Group {...props} kind="offline" people={offline} />}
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

function Progress({ task, ...props }: PanelProps & { readonly task: CatalogTask }): VNode {
  const { instructor, state, groups } = props;
  const isContest = task.id === CONTEST_TASK_ID;
  const done = instructor.room?.people.filter(({ activity }) => activity === 'done').length ?? 0;
  const hasCode = [...groups.askedForHelp, ...groups.others].some(({ people }) =>
    people.some(({ submission }) => submission),
  );
  return (
    <>
      {isContest ? (
        <ContestPanel {...props} isFinale={false} isRanking={false} />
      ) : (
        <h2>
          {done} of {state.participants.length} {labelForCount('done', done)}
        </h2>
      )}
      {!isContest && <RoomAnswer instructor={instructor} task={task} />}
      <HelpRequests {...props} />
      {groups.others.map((group) => (
        <Group
          key={group.kind}
          {...props}
          {...group}
          label={isContest && group.kind === 'done' ? 'entered' : undefined}
        />
      ))}
      {hasCode && <p class="note">Names in a frame have sent their code. Select one to see it.</p>}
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
    <Names {...props} heading={kind} />
  </div>
);

function Names({
  instructor,
  state,
  people,
  selected,
  heading,
}: NamesProps & { readonly heading?: GroupKind | 'asked for help' }): VNode {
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
            <small>{describeProgress(person, heading === kindOf(person))}</small>
            {sent && heading === 'asked for help' && (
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
