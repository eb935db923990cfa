/** The presenter's contest panel: who has sent a plugin, the ranking's progress, and who leads. */

import { useSignal } from '@preact/signals';
import type { RenderableProps, VNode } from 'preact';
import { useEffect } from 'preact/hooks';
import { formatCount } from '../../explain/wording/format-count.ts';
import { pageLesson } from '../client/lesson.ts';
import { formatBadge } from '../instructor/board.ts';
import { CodeLinks } from '../instructor/code-links.tsx';
import type { ClassState, Instructor } from '../instructor/instructor.ts';
import { formatDollars } from '../participant/bill-text.ts';
import { CONTEST_CELL, contestCluster, selectContestEntries } from '../participant/contest.ts';
import { totalOf } from '../protocol/bill.ts';
import { labelForCount } from '../slides/count-labels.ts';

interface ContestProps {
  readonly instructor: Instructor;
  readonly state: ClassState;
  readonly isFinale: boolean;
  /** Whether the projector shows the ranking. */
  readonly isRanking: boolean;
}

export function ContestPanel(props: RenderableProps<ContestProps>): VNode {
  const { instructor, state, isRanking } = props;
  const { participants } = state;
  const entries = selectContestEntries(state.submissions);
  return (
    <>
      <h2>
        {entries.length} of {participants.length} {labelForCount('sent', entries.length)}
      </h2>
      <EditedClusterWarning instructor={instructor} />
      {props.children}
      {isRanking && entries.length > 0 && <RankingStatus {...props} />}
    </>
  );
}

/**
 * Warns if the instructor has edited cluster.yaml without handing it out. The ranking uses the edited file,
 * so participants would see different bills.
 */
function EditedClusterWarning({ instructor }: { readonly instructor: Instructor }): VNode | null {
  const isUnshared = useSignal(false);
  const handout = pageLesson().value?.handouts.find(
    ({ cell, answer }) => cell === CONTEST_CELL && !answer,
  )?.id;
  useEffect(() => {
    const check = async (): Promise<void> => {
      const editedCluster = await instructor.ranking.loadEditedCluster();
      const handedOut =
        editedCluster && handout !== undefined ? await instructor.fetchHandoutText(handout) : undefined;
      isUnshared.value = editedCluster !== undefined && editedCluster !== contestCluster(handedOut, '');
    };
    void check();
    // Check again on focus, because the instructor edits cluster.yaml in another tab.
    addEventListener('focus', check);
    return () => removeEventListener('focus', check);
  }, [instructor, handout, isUnshared]);
  if (!isUnshared.value) return null;
  return (
    <p role="alert">
      You’ve changed <code>cluster.yaml</code>, and the ranking uses your version, but the room doesn’t have
      it. On{' '}
      <a href="../workbench/score/" target="_blank" rel="noopener">
        the workbench
      </a>
      , press <b>Hand to the room</b> or <b>Reset</b>.
    </p>
  );
}

function RankingStatus({ instructor, state, isFinale }: ContestProps): VNode {
  const { ranking } = instructor;
  const entries = selectContestEntries(state.submissions);
  const rows = instructor.contestRows.filter(({ submission }) => submission);
  const finished = rows.filter(({ bill, error }) => bill || error !== undefined);
  const newer = entries.filter(({ id }) => !rows.some(({ submission }) => submission?.id === id));
  const card = state.plan.cards.find(({ cell }) => cell === CONTEST_CELL);
  const total = rows.length || entries.length;
  const button = (label: string, onClick: () => void): VNode => (
    <p>
      <button type="button" class="plain-button" onClick={onClick}>
        {label}
      </button>
    </p>
  );
  // Only offer to restart a finished finale, because the projector's window may still be running plugins.
  const isUnfinished = finished.length < total;
  return (
    <>
      <p aria-live="polite" aria-atomic="true">
        {ranking.error.value || `Ran ${finished.length} of ${total}.`}
        {ranking.running.value &&
          (ranking.round ? ' Running the plugins…' : ' Running the default scheduler first…')}
        {!isUnfinished &&
          newer.length > 0 &&
          ` The room has sent ${formatCount(newer.length, 'newer plugin')}.`}
      </p>
      {isUnfinished &&
        !ranking.running.value &&
        button(finished.length > 0 ? 'Run the rest' : 'Run', () => instructor.rank(isFinale))}
      {!isUnfinished && newer.length > 0 && button('Run the finale again', () => ranking.run(entries, true))}
      <ul class="ranked" role="list">
        {finished.map(
          ({ submission, place, bill, error, ...row }) =>
            submission && (
              <li key={submission.id}>
                <p>
                  {place && `${place}. `}
                  <b>{submission.name}</b>{' '}
                  {bill ? formatDollars(totalOf(bill)) : <span class="failed">{error}</span>}{' '}
                  <span class="note">{formatBadge(row)}</span>
                </p>
                {card && <CodeLinks instructor={instructor} card={card} submission={submission} />}
              </li>
            ),
        )}
      </ul>
    </>
  );
}
