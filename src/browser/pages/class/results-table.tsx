/** Draws who has solved what, who is still trying, and who used the solution. */
import type { VNode } from 'preact';
import type { Participant } from '../../../cli/workshop/class/class-store.ts';
import type { Submission } from '../../../cli/workshop/class/shared-code.ts';
import { kindOfKey } from '../../../explain/progress-keys.ts';
import { type Column, type ColumnGroup, hasSolved, labelOf } from './results.ts';

interface ResultsProps {
  readonly groups: readonly ColumnGroup[];
  readonly participants: readonly Participant[];
  readonly submissions: readonly Submission[];
}

const fixedTitles = ['Name', 'Solved', 'Used the solution'];

export function ResultsTable({ groups, participants, submissions }: ResultsProps): VNode {
  const columns = groups.flatMap((group) => group.columns);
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
              {groups.flatMap((group) =>
                group.columns.map(({ cell, title }) => (
                  <th key={cell} scope="col" class={group.isAssigned ? 'assigned' : 'task'} title={title}>
                    <span>{title}</span>
                  </th>
                )),
              )}
            </tr>
            <tr class="totals">
              <th scope="row" colSpan={fixedTitles.length}>
                Everyone
              </th>
              {columns.map(({ cell }) => (
                <td key={cell}>{participants.filter((each) => hasSolved(each, cell)).length}</td>
              ))}
            </tr>
          </>
        )}
      </thead>
      <tbody>
        {participants.map((participant) => {
          const name = labelOf(participant, participants);
          const sent = submissions.filter((each) => each.participant === participant.number);
          return (
            <tr key={participant.number}>
              <th scope="row">{name}</th>
              <td>{participant.solved.length}</td>
              <td>{participant.usedSolutions.length}</td>
              {columns.map((column) => markOf(participant, name, column, sent))}
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function markOf(
  participant: Participant,
  name: string,
  { cell, title }: Column,
  sent: readonly Submission[],
): VNode {
  const isSolved = hasSolved(participant, cell);
  if (participant.usedSolutions.includes(cell)) {
    const help = isSolved ? 'solved with the solution' : 'opened the solution';
    const words = kindOfKey(cell) === 'question' ? 'first gave a wrong answer' : help;
    return (
      <td key={cell} class="helped" title={`${name}: ${title}, ${words}`} aria-label={words}>
        {isSolved ? '✓ S' : 'S'}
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
