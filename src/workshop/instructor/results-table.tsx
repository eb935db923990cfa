/** Draws who has solved what, who is still trying, who used the solution or gave a wrong answer, and each bill in the contest. */
import type { VNode } from 'preact';
import { TextWithCode } from '../../browser/base/code/text-with-code.tsx';
import { countOfKind, kindOfKey } from '../../explain/progress-keys.ts';
import { formatCount } from '../../explain/wording/format-count.ts';
import { letterOf } from '../agenda/questions.ts';
import { formatDollars } from '../participant/bill-text.ts';
import { totalOf } from '../protocol/bill.ts';
import { isContestGoal, isForContest } from '../protocol/contest-entries.ts';
import type { Participant } from '../protocol/participant.ts';
import type { ContestRound } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import type { RankingRow } from './ranking.ts';
import {
  BILL_COLUMN,
  type ColumnGroup,
  formatParticipantName,
  hasSolved,
  type ResultColumn,
} from './results.ts';

interface ResultsProps {
  readonly groups: readonly ColumnGroup[];
  readonly participants: readonly Participant[];
  readonly submissions: readonly Submission[];
  /** The rows of the contest ranking that's currently shown (practice or finale). */
  readonly rows: readonly RankingRow[];
  readonly round: ContestRound | undefined;
}

const fixedTitles = ['Name', 'Solved', 'Used the solution', 'First answer wrong'];

export function ResultsTable({ groups, participants, submissions, rows, round }: ResultsProps): VNode {
  const columns = groups.flatMap((group) => group.columns);
  const lowest = rows.find(({ place }) => place)?.bill;
  const when = round && (round.isFinale ? ' in the finale' : ' in practice');
  return (
    <table>
      <thead>
        <tr>
          {fixedTitles.map((title) => (
            <th key={title} scope="col" rowSpan={columns.length > 0 ? 2 : 1} class="fixed">
              {title}
            </th>
          ))}
          {groups.map((group) => (
            <th key={group.columns[0]?.cell} scope="colgroup" colSpan={group.columns.length}>
              {group.title}
            </th>
          ))}
        </tr>
        {columns.length > 0 && (
          <>
            <tr>
              {columns.map(({ cell, title, heading = title }) => (
                <th key={cell} scope="col" class="task" title={title}>
                  <span>
                    <TextWithCode of={heading} />
                    {cell === BILL_COLUMN.cell && when}
                  </span>
                </th>
              ))}
            </tr>
            <tr class="totals">
              <th scope="row" colSpan={fixedTitles.length}>
                Everyone
              </th>
              {columns.map(({ cell, poll }) => (
                <td key={cell}>
                  {cell === BILL_COLUMN.cell
                    ? lowest && `from ${formatDollars(totalOf(lowest))}`
                    : poll
                      ? formatCount(Object.keys(poll.votes).length, 'vote')
                      : participants.filter((each) => hasSolved(each, cell)).length}
                </td>
              ))}
            </tr>
          </>
        )}
      </thead>
      <tbody>
        {participants.map((participant) => {
          const name = formatParticipantName(participant, participants);
          const sent = submissions.filter((each) => each.participant === participant.number);
          const wrong = countOfKind(participant.usedSolutions, 'question');
          return (
            <tr key={participant.number}>
              <th scope="row">{name}</th>
              <td>{participant.solved.length}</td>
              <td>{participant.usedSolutions.length - wrong}</td>
              <td>{wrong}</td>
              {columns.map((column) =>
                column === BILL_COLUMN
                  ? renderBillCell(participant, name, rows, sent)
                  : renderTaskCell(participant, name, column, sent),
              )}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

/** Draws a participant's cell in the Bill column. It's only highlighted as stuck if their plugin failed. */
function renderBillCell(
  { number, usedSolutions }: Participant,
  name: string,
  rows: readonly RankingRow[],
  sent: readonly Submission[],
): VNode {
  const { bill, error, isBooksSolution } = rows.find((row) => row.submission?.participant === number) ?? {};
  if (error !== undefined)
    return (
      <td key={BILL_COLUMN.cell} class="trying" title={`${name}: ${error}`}>
        no bill
      </td>
    );
  const label = bill ? formatDollars(totalOf(bill)) : sent.some(isForContest) ? 'sent' : '';
  if (!isBooksSolution && !usedSolutions.some(isContestGoal)) return <td key={BILL_COLUMN.cell}>{label}</td>;
  const help = isBooksSolution ? 'sent the book’s solution' : 'opened the solution';
  return (
    <td key={BILL_COLUMN.cell} class="helped" title={`${name}: ${help}`}>
      {`${label} S`.trim()}
    </td>
  );
}

function renderTaskCell(
  participant: Participant,
  name: string,
  { cell, title, poll }: ResultColumn,
  sent: readonly Submission[],
): VNode {
  const choice = poll?.votes[participant.number];
  if (choice !== undefined)
    return (
      <td key={cell} title={`${name}: ${poll?.choices[choice]}`}>
        {letterOf(choice)}
      </td>
    );
  const isSolved = hasSolved(participant, cell);
  if (participant.usedSolutions.includes(cell)) {
    const help = isSolved ? 'solved with the solution' : 'opened the solution';
    const [mark, label] = kindOfKey(cell) === 'question' ? ['✕', 'first gave a wrong answer'] : ['S', help];
    return (
      <td key={cell} class="helped" title={`${name}: ${title}, ${label}`} aria-label={label}>
        {isSolved ? `✓ ${mark}` : mark}
      </td>
    );
  }
  const attempt = !isSolved && sent.find(({ task }) => task === cell);
  if (attempt)
    return (
      <td
        key={cell}
        class="trying"
        title={`${name}: ${attempt.verdict}`}
        aria-label="sent code, not solved yet"
      >
        ?
      </td>
    );
  if (!isSolved) return <td key={cell} />;
  return (
    <td key={cell} class="solved" title={`${name}: ${title}`}>
      ✓
    </td>
  );
}
