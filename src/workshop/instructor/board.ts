/** Builds the contest's leaderboard, and sends it from the instructor's tab to the projector's window. */
import { computed } from '@preact/signals';
import { formatCount } from '../../browser/base/words/format-count.ts';
import { BOOK_SOLUTION_TOTALS } from '../participant/contest.ts';
import type { Bill } from '../protocol/bill.ts';
import type { ContestRound } from '../protocol/saved-ranking.ts';
import type { RankingRow } from './ranking.ts';

/** The leaderboard's data. It leaves out the plugins' errors, because the whole room sees it. */
export interface Board {
  readonly isFinale: boolean;
  /** The best plugins, and the default scheduler, whose `place` is undefined. */
  readonly rows: readonly {
    readonly name: string;
    readonly place?: number;
    readonly mark?: string;
    readonly bill: Bill;
    /** Each cluster's share of the bill. */
    readonly bills: readonly Bill[];
  }[];
  /** The total bill of the book's solution. Undefined if the instructor has changed the first cluster. */
  readonly toBeat?: number | undefined;
  /** A note on the plugins that aren't shown, such as "3 more plugins, and 1 plugin without a bill". */
  readonly rest: string;
}

export const BOARD_HASH = '#board';
export const DEFAULT_SCHEDULER = 'The default scheduler';
const PLUGINS_MAX = 10;
const CHANNEL = 'one-pod.board';
const ASK = 'ask';

/** Returns the badge next to a plugin's name, such as "the book’s solution", or `''`. */
export const formatBadge = ({ isBooksSolution, isUnrepeatable }: RankingRow): string =>
  [isBooksSolution && 'the book’s solution', isUnrepeatable && 'day 1 doesn’t repeat']
    .filter(Boolean)
    .join(', ');

/** Builds the leaderboard. Returns undefined until the default scheduler has run. */
export function buildBoard(rows: readonly RankingRow[], round: ContestRound | undefined): Board | undefined {
  if (!round) return undefined;
  const belowCutoff = rows.filter(({ place }) => place).slice(PLUGINS_MAX);
  const withoutBill = rows.filter(({ bill }) => !bill);
  const isOver = withoutBill.every(({ error }) => error !== undefined);
  return {
    isFinale: round.isFinale,
    toBeat: round.isBooksCluster ? BOOK_SOLUTION_TOTALS[round.isFinale ? 'finale' : 'practice'] : undefined,
    rows: rows.flatMap((row) => {
      const { submission, place, bill, bills = [] } = row;
      const mark = formatBadge(row);
      if (!bill || belowCutoff.includes(row)) return [];
      return {
        name: submission?.name ?? DEFAULT_SCHEDULER,
        bill,
        bills,
        ...(place && { place }),
        ...(mark && { mark }),
      };
    }),
    rest: [
      belowCutoff.length > 0 && formatCount(belowCutoff.length, 'more plugin'),
      withoutBill.length > 0 &&
        `${formatCount(withoutBill.length, 'plugin')} without a bill${isOver ? '' : ' yet'}`,
    ]
      .filter(Boolean)
      .join(', and '),
  };
}

/**
 * Broadcasts the leaderboard whenever it changes or a window asks for it. A tab that has never had a ranking
 * sends nothing, so that opening a second tab doesn't clear the projector.
 */
export function broadcastBoard(read: () => Board | undefined): void {
  const channel = new BroadcastChannel(CHANNEL);
  const board = computed(() => JSON.stringify(read() ?? null));
  let hasRanked = false;
  const send = (): void => {
    hasRanked ||= board.peek() !== 'null';
    if (hasRanked) channel.postMessage(board.peek());
  };
  board.subscribe(send);
  channel.onmessage = ({ data }) => data === ASK && send();
}

export function receiveBoard(show: (board: Board | undefined) => void): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => data !== ASK && show((JSON.parse(data) as Board | null) ?? undefined);
  channel.postMessage(ASK);
}
