/** Lists the participants' submissions, grouped by card and verdict, and the instructor's handouts. */
import type { VNode } from 'preact';
import { progressKey } from '../../explain/mystery-keys.ts';
import { formatCount } from '../../explain/wording/format-count.ts';
import { formatTimeOfDay } from '../agenda/agenda.ts';
import { pageLesson } from '../client/lesson.ts';
import { CONTEST_CELL, selectContestEntries } from '../participant/contest.ts';
import { cardOfCode, type Submission } from '../protocol/shared-code.ts';
import { CodeLinks, type InstructorCardProps } from './code-links.tsx';
import { ContestView } from './contest-view.tsx';
import type { ClassState, Instructor } from './instructor.ts';
import { groupByVerdict, type VerdictGroup } from './results.ts';

export function RoomCode({
  instructor,
  plan,
  participants,
  submissions,
}: ClassState & { readonly instructor: Instructor }): VNode {
  const entries = selectContestEntries(submissions);
  const sentFor = (key: string): Submission[] =>
    key === CONTEST_CELL
      ? submissions.filter((each) => each.cell === key || entries.includes(each))
      : submissions.filter((each) => each.cell === key && !entries.includes(each));
  const rows = instructor.contestRows;
  const withRankedVerdict = (sent: Submission): Submission =>
    rows.find(({ submission }) => submission?.id === sent.id)?.submission ?? sent;
  const mysteries = [...plan.mysteries, ...plan.own].map(({ id, title }) => ({
    cell: progressKey(id),
    title,
    path: '',
  }));
  // Reverse the book's order, so that the card that the class reached last is at the top.
  const cards = [...new Set([...plan.cards.toReversed(), ...submissions].map(({ cell }) => cell))]
    .map((cell) => ({ card: cardOfCode([...plan.cards, ...mysteries], cell), sent: sentFor(cell) }))
    .filter(({ sent }) => sent.length > 0);
  return (
    <section data-part="code">
      <h2>The room’s code</h2>
      {cards.length === 0 && (
        <p class="explanation">
          When participants ask for help, offer an answer or enter the contest, their code appears here. To
          give them yours, open its page in this browser, and press <b>Hand to the room</b>.
        </p>
      )}
      {cards.map(({ card, sent }) => (
        <section key={card.cell} aria-label={card.title}>
          <h3>{card.title}</h3>
          {card.cell === CONTEST_CELL && entries.length > 0 && (
            <ContestView instructor={instructor} card={card} submissions={entries} />
          )}
          {groupByVerdict(sent.map(withRankedVerdict), participants).map((group) => (
            <Senders key={group.verdict} instructor={instructor} card={card} {...group} />
          ))}
        </section>
      ))}
      {pageLesson().value?.handouts.map(({ id, title, at }) => (
        <p key={id} class="buttons">
          <span>
            At {formatTimeOfDay(at)}, you handed out <b>{title}</b>.
          </span>
          <button type="button" onClick={() => instructor.withdrawHandout(id)}>
            Take back
          </button>
        </p>
      ))}
    </section>
  );
}

function Senders({
  instructor,
  card,
  verdict,
  isSolved,
  submissions,
}: InstructorCardProps & VerdictGroup): VNode {
  const isRanked = card.cell === CONTEST_CELL && submissions.every(({ purpose }) => purpose !== 'help');
  return (
    <div class="verdict" data-solved={isSolved || undefined} data-contest={isRanked || undefined}>
      <p>
        <b>{formatCount(submissions.length, 'participant')}</b>
        {verdict && `: ${verdict}`}
      </p>
      {isRanked ? (
        // Only list the names, because the ranking table already links to the code.
        <p class="note">{submissions.map(({ name }) => name).join(', ')}</p>
      ) : (
        <ul role="list">
          {submissions.map((submission) => (
            <li key={submission.id}>
              <span>{submission.name}</span> <span class="note">{formatTimeOfDay(submission.at)}</span>{' '}
              <CodeLinks instructor={instructor} card={card} submission={submission} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
