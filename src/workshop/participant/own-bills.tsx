/**
 * Shows the reader's contest bills on the Score workbench: the total, and a button for each cluster that
 * switches the picture to that cluster.
 */
import { Runner } from '../../browser/state/run/runner.ts';
import './own-bills.css';
import type { VNode } from 'preact';
import { useAnnouncement } from '../../browser/base/dom/announce.ts';
import { classTask } from '../../browser/pages/workbench/class-task.ts';
import { wasNotRun } from '../../browser/state/run/outcome.ts';
import { firstError } from '../../browser/state/run/run.ts';
import type { Cell } from '../../browser/widgets/cell/cell.ts';
import { readComparison } from '../../explain/questions/comparison.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../runtime/protocol.ts';
import { sumOfBills, totalOf } from '../protocol/bill.ts';
import { BILL_RULES, describeBill, formatDollars } from './bill-text.ts';
import {
  BOOK_SOLUTION_TOTALS,
  clusterInView,
  contestCluster,
  contestClusters,
  PRACTICE_SEED,
  withClusterInView,
} from './contest.ts';
import { Practice, type PracticeBill } from './practice.ts';
import { NO_BUSY_DAY, runContestProgram } from './run-entry.ts';

export function showPracticeBills(cell: Cell): Practice {
  const { ended } = cell.state;
  const { original, key } = cell.source;
  const others: string[] = JSON.parse(document.getElementById(key)?.dataset['contest'] ?? '[]');
  const runner = new Runner(cell.store.runtimes.load);
  const practice = new Practice({
    original,
    otherClusters: others,
    // Use a generous timeout for slow laptops. The card's own run has already caught most endless loops.
    run: (text, stop) =>
      runContestProgram(runner, text, { seed: PRACTICE_SEED, timeoutMs: BOOK_RUN_TIMEOUT_MS, stop }),
  });
  ended.subscribe((run) => {
    if (!run?.cell || run.cell.code !== cell.text.peek() || run.status === 'stopped' || wasNotRun(run))
      return;
    const error = firstError(run)?.message;
    void practice.update(run.cell.code, error ? { error } : (readComparison(run) ?? NO_BUSY_DAY));
  });
  // The unedited program shows a prebuilt result and doesn't run, so compute its bills here.
  void cell
    .whenOpen()
    .then(() => (cell.text.peek() === original && !ended.peek() ? practice.update(original) : undefined));
  classTask.value = <OwnBills cell={cell} practice={practice} others={others} />;
  return practice;
}

interface Props {
  readonly cell: Cell;
  readonly practice: Practice;
  readonly others: readonly string[];
}

function OwnBills({ cell, practice, others }: Props): VNode {
  const [text, viewed] = [withClusterInView(cell.text.value, 0), clusterInView(cell.text.value)];
  // Show no bills for someone else's code until the reader has run it.
  const practiceBills = cell.origin.value.waitsForRun ? [] : practice.bills.value;
  const bills = practiceBills.flatMap((each) => (each && 'bill' in each.result ? each.result.bill : []));
  const isOld = (each: PracticeBill | undefined): '' | undefined => (each?.text === text ? undefined : '');
  // Bills update one at a time after an edit. Hide the total while it would mix two versions of the plugin.
  const isOnePlugin = practiceBills.every((each) => each?.text === practiceBills[0]?.text);
  const sum =
    isOnePlugin && bills.length === contestClusters.length && formatDollars(totalOf(sumOfBills(bills)));
  const isSkipped = !cell.origin.value.waitsForRun && practice.hasFailed.value;
  const lacksBill =
    !sum && (isSkipped || practiceBills.some((each) => each?.text === text && 'error' in each.result));
  const isFinal = cell.state.result.value !== undefined && practiceBills.every((each) => each?.text === text);
  useAnnouncement(isFinal && sum !== false && (() => `Your three bills add up to ${sum}.`));
  const { original } = cell.source;
  const hasBooksCluster = contestCluster(text, original) === contestCluster(undefined, original);
  const showCluster = (index: number): void =>
    cell.write(withClusterInView(cell.text.peek(), index, others[index - 1]));
  return (
    <section class="class-bills" aria-label="Your bills">
      {lacksBill ? (
        <h2>Your plugin needs all three bills</h2>
      ) : (
        <h2>
          Your three bills add up to{' '}
          <b data-old={practiceBills.map(isOld).find((old) => old === '')}>{sum || '…'}</b>
        </h2>
      )}
      <p>
        The lowest sum wins.
        {hasBooksCluster &&
          ` Can you beat the book’s solution, which pays ${formatDollars(BOOK_SOLUTION_TOTALS.practice)}?`}
      </p>
      <div>
        {contestClusters.map(({ title }, index) => (
          <button
            key={title}
            type="button"
            aria-pressed={index === viewed}
            onClick={() => showCluster(index)}
          >
            {title}{' '}
            <b data-old={isOld(practiceBills[index])}>{formatAmount(practiceBills[index], isSkipped)}</b>
          </button>
        ))}
        <details>
          <summary>{describePracticeBill(practiceBills[viewed])}</summary>
          {BILL_RULES} A bill is the mean of 30 days. The finale has 30 other days, and other node names.
        </details>
      </div>
    </section>
  );
}

function formatAmount(practiceBill: PracticeBill | undefined, isSkipped: boolean): string {
  if (practiceBill && 'bill' in practiceBill.result) return formatDollars(totalOf(practiceBill.result.bill));
  return practiceBill || isSkipped ? 'No bill' : '…';
}

function describePracticeBill(practiceBill: PracticeBill | undefined): string {
  if (!practiceBill) return 'What’s on a bill';
  if ('error' in practiceBill.result) return practiceBill.result.error;
  const { bill, standard } = practiceBill.result;
  return `You pay ${describeBill(bill)}. The default scheduler pays ${formatDollars(totalOf(standard))}.`;
}
