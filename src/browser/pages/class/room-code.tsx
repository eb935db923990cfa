/** The code that participants have sent, card by card, and what the instructor has handed out. */
import type { VNode } from 'preact';
import type { ClassCard, Submission } from '../../../cli/workshop/class/shared-code.ts';
import { pageLesson } from '../../state/class/lesson.ts';
import { CONTEST_CELL } from '../../widgets/class/contest.ts';
import type { ClassState, Instructor } from './instructor.ts';
import type { Ranking } from './ranking.ts';
import { labelOf } from './results.ts';

interface CardProps {
  readonly card: ClassCard;
  readonly submissions: readonly Submission[];
}

export function RoomCode({
  instructor,
  plan,
  participants,
  submissions,
}: ClassState & { readonly instructor: Instructor }): VNode {
  const named = submissions.map((each) => ({
    ...each,
    name: labelOf({ name: each.name, number: each.participant }, participants),
  }));
  // A class goes through the book in order, so the card that it's working on comes first.
  const groups = plan.cards
    .toReversed()
    .map((card) => ({ card, submissions: named.filter(({ cell }) => cell === card.cell) }))
    .filter((group) => group.submissions.length > 0);
  return (
    <section data-part="code">
      <h2>The room’s code</h2>
      {groups.length === 0 && (
        <p class="explanation">
          When participants press <b>Show the instructor</b> below a program, it appears here. To give them
          yours, open its step in this browser, and press <b>Hand to the room</b>.
        </p>
      )}
      {groups.map((group) => (
        <section key={group.card.cell} aria-label={group.card.title}>
          <h3>{group.card.title}</h3>
          {group.card.cell === CONTEST_CELL ? (
            <Contest {...group} ranking={instructor.ranking} />
          ) : (
            <Senders {...group} />
          )}
        </section>
      ))}
      {pageLesson().value?.handouts.map(({ id, title, at }) => (
        <p key={id} class="buttons">
          <span>
            At {timeOf(at)}, you handed out <b>{title}</b>.
          </span>
          <button type="button" onClick={() => instructor.takeBack(id)}>
            Take back
          </button>
        </p>
      ))}
    </section>
  );
}

const timeOf = (at: number): string => new Date(at).toLocaleTimeString([], { timeStyle: 'short' });

const Senders = ({ card, submissions }: CardProps): VNode => (
  <ul role="list">
    {submissions.map((submission) => (
      <li key={submission.id}>
        <b>{submission.name}</b> <span class="note">{timeOf(submission.at)}</span>{' '}
        <ProjectLinks card={card} submission={submission} />
      </li>
    ))}
  </ul>
);

/** Every link opens in the same window, so that window can stay on the projector. */
function ProjectLinks({
  card,
  submission,
}: {
  readonly card: ClassCard;
  readonly submission: Submission;
}): VNode {
  const href = `../${card.path}#submission/${submission.id}`;
  return (
    <span class="project">
      <a href={`${href}/named`} target="one-pod-projector" aria-label={`Project: ${submission.name}`}>
        Project
      </a>{' '}
      <a href={href} target="one-pod-projector" aria-label={`Project unnamed: ${submission.name}`}>
        Project unnamed
      </a>
    </span>
  );
}

function Contest({ card, submissions, ranking }: CardProps & { readonly ranking: Ranking }): VNode {
  const [baseline, running, rows] = [
    ranking.baseline.value,
    ranking.running.value,
    ranking.rows(submissions),
  ];
  const finished = rows.filter(
    ({ submission, standing, error }) => submission && (standing || error !== undefined),
  );
  const days = baseline?.comparison.days.length;
  const where = baseline ? `, on ${baseline.isBooksCluster ? 'the book’s' : 'your edited'} cluster` : '';
  return (
    <>
      <p class="explanation">
        Each plugin gets the same 30 days on <a href={`../${card.path}#${card.cell}`}>your cluster.yaml</a>. A
        day counts if every Pod fits, every app would survive losing a zone, and two nodes stay empty. The
        lower cost breaks a tie. It’s a game, and not a grade.
      </p>
      <p class="buttons">
        <button
          type="button"
          class="run"
          onClick={() => (running ? running.abort() : ranking.run(submissions))}
        >
          {running ? 'Stop' : 'Run'}
        </button>
        <span role="status">
          {ranking.trouble.value || `Ran ${finished.length} of ${submissions.length}${where}.`}
        </span>
      </p>
      <table aria-label="Ranking">
        <thead>
          <tr>
            {['Place', 'Name', 'Days', 'Mean cost', 'Code'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map(({ submission, place, standing, error, isRunning }) => (
            <tr key={submission?.id ?? 0} class={submission ? undefined : 'default'}>
              <td>{place}</td>
              <th scope="row">{submission?.name ?? 'The default scheduler'}</th>
              {standing ? (
                <>
                  <td class="days">
                    <span style={{ '--share': `${(100 * standing.goalDays) / (days ?? 1)}%` }} />
                    {standing.goalDays} of {days}
                  </td>
                  <td>{standing.cost.toFixed(2)}</td>
                </>
              ) : (
                <td colSpan={2} class={error === undefined ? 'note' : 'failed'}>
                  {error ?? ((submission ? isRunning : running) ? 'Running…' : 'Not run yet')}
                </td>
              )}
              <td>{submission && <ProjectLinks card={card} submission={submission} />}</td>
            </tr>
          ))}
        </tbody>
      </table>
    </>
  );
}
