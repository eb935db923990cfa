/** The contest's ranking in the class view, with the buttons that run it. */
import type { VNode } from 'preact';
import { formatCount } from '../../explain/wording/format-count.ts';
import { BILL_RULES, formatDollars } from '../participant/bill-text.ts';
import { contestClusters } from '../participant/contest.ts';
import { totalOf } from '../protocol/bill.ts';
import type { ContestRound } from '../protocol/saved-ranking.ts';
import type { Submission } from '../protocol/shared-code.ts';
import { BillBar, BillLegend, fullBarAmount } from './bill-bar.tsx';
import { BOARD_HASH, DEFAULT_SCHEDULER, formatBadge } from './board.ts';
import { CodeLinks, type InstructorCardProps, ProjectLink } from './code-links.tsx';
import type { Ranking, RankingRow } from './ranking.ts';

type ContestProps = InstructorCardProps & { readonly submissions: readonly Submission[] };

export function ContestView({ instructor, card, submissions }: ContestProps): VNode {
  const { ranking } = instructor;
  const [running, rows] = [ranking.running.value, instructor.contestRows];
  const newer = submissions.filter(({ id }) => !rows.some(({ submission }) => submission?.id === id));
  const finished = rows.filter(({ submission, bill, error }) => submission && (bill || error !== undefined));
  return (
    <>
      <p class="explanation">
        Each plugin gets the same 30 days on <a href={`../${card.path}`}>your cluster.yaml</a> and on two
        other clusters, and the lowest sum of the three bills wins. {BILL_RULES} The finale has 30 other days,
        and renames the book’s nodes. Its result stays until you run it again.
      </p>
      <p class="buttons">
        <button
          type="button"
          class="run"
          onClick={() => (running ? running.abort() : ranking.run(submissions, false))}
        >
          {running ? 'Stop' : 'Run'}
        </button>
        <button type="button" aria-disabled={Boolean(running)} onClick={() => ranking.run(submissions, true)}>
          {ranking.hasFinale ? 'Run the finale again' : 'Run the finale'}
        </button>
        <ProjectLink href={BOARD_HASH} overlay={{ kind: 'ranking' }}>
          Project the ranking
        </ProjectLink>
        <span aria-live="polite" aria-atomic="true">
          {ranking.error.value ||
            `Ran ${finished.length} of ${rows.length - 1}${describeRound(ranking.round)}.`}
          {newer.length > 0 && ` The room has sent ${formatCount(newer.length, 'newer plugin')}.`}
        </span>
      </p>
      {ranking.hasFinale && <RoundChoice ranking={ranking} />}
      <RankingTable instructor={instructor} card={card} rows={rows} />
      <BillLegend />
    </>
  );
}

const RoundChoice = ({ ranking: { shown, running } }: { readonly ranking: Ranking }): VNode => (
  <fieldset class="buttons" aria-label="Which ranking to show" disabled={Boolean(running.value)}>
    {(['finale', 'practice'] as const).map((round) => (
      <label key={round}>
        <input
          type="radio"
          name="round"
          checked={shown.value === round}
          onChange={() => (shown.value = round)}
        />{' '}
        {round === 'finale' ? 'Show the finale' : 'Show practice'}
      </label>
    ))}
  </fieldset>
);

function describeRound(round: ContestRound | undefined): string {
  if (!round) return '';
  return ` in ${round.isFinale ? 'the finale' : 'practice'}${round.isBooksCluster ? '' : ', with your own cluster first'}`;
}

function RankingTable({
  instructor,
  card,
  rows,
}: InstructorCardProps & { readonly rows: readonly RankingRow[] }): VNode {
  const { running } = instructor.ranking;
  const parts = contestClusters.map(({ title }) => title);
  const defaultBill = rows.find(({ submission }) => !submission)?.bill;
  const bills = rows.flatMap(({ bill }) => bill ?? []);
  const full = defaultBill ? fullBarAmount(bills, defaultBill) : 1;
  return (
    <table aria-label="Ranking">
      <thead>
        <tr>
          {['Place', 'Name', 'Bill', ...parts, 'Code'].map((title) => (
            <th key={title} scope="col" class={parts.includes(title) ? 'part' : undefined}>
              {title}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map(({ submission, place, bill, bills = [], error, isRunning, ...row }) => (
          <tr key={submission?.id ?? 0} class={submission ? undefined : 'default'}>
            <td>{place}</td>
            <th scope="row">
              {submission?.name ?? DEFAULT_SCHEDULER}
              {formatBadge(row) && <small class="helped">{formatBadge(row)}</small>}
            </th>
            {bill ? (
              <td class="bill">
                <BillBar bill={bill} full={full} />
                {formatDollars(totalOf(bill))}
              </td>
            ) : (
              <td class={error === undefined ? 'note' : 'failed'}>
                {error ?? ((submission ? isRunning : running.value) ? 'Running…' : 'Not run yet')}
              </td>
            )}
            {parts.map((name, at) => (
              <td key={name} class="part">
                {bills[at] && formatDollars(totalOf(bills[at]))}
              </td>
            ))}
            <td>{submission && <CodeLinks instructor={instructor} card={card} submission={submission} />}</td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
