/** Builds the contest's leaderboard, and sends it from the instructor's tab to the projector's window. */
import { computed } from '@preact/signals';
import { formatCount } from '../../explain/wording/format-count.ts';
import { formatOrdinal } from '../participant/bill-text.ts';
import { BOOK_SOLUTION_TOTALS } from '../participant/contest.ts';
import type { Bill } from '../protocol/bill.ts';
import type { ContestRound } from '../protocol/saved-ranking.ts';
import type { RankingRow } from './ranking.ts';

/** The leaderboard's data. It leaves out the plugins' errors, because the whole room sees it. */
export interface Board {
  readonly isFinale: boolean;
  /** Whether every plugin has run, so that the places are final. */
  readonly isComplete: boolean;
  /** The best plugins, the default scheduler, and copies of the book's solution. */
  readonly rows: readonly BoardRow[];
  /** Everyone who has a place, including those who don't fit in `rows`. */
  readonly placed: readonly Pick<BoardRow, 'name' | 'place'>[];
  /** The total bill of the book's solution. Undefined if the instructor has changed the first cluster. */
  readonly toBeat?: number | undefined;
  /** A note on the plugins that aren't shown, such as "3 more plugins, and 1 plugin without a bill". */
  readonly rest: string;
}

export interface BoardRow {
  readonly name: string;
  /** Undefined for the default scheduler, and for a copy of the book's solution. */
  readonly place: number | undefined;
  readonly isDefault: boolean;
  readonly badge: string;
  readonly bill: Bill;
  /** Each cluster's share of the bill. */
  readonly bills: readonly Bill[];
}

export const BOARD_HASH = '#board';
export const DEFAULT_SCHEDULER = 'The default scheduler';
const PLUGINS_MAX = 10;
/** How many rows of a full leaderboard can go to copies of the book's solution. */
const COPIES_MAX = 2;
/** How many names fit in a headline. */
const NAMES_MAX = 2;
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
  const billed = rows.flatMap(toBoardRow);
  const placed = billed.filter(({ place }) => place);
  const copies = billed.filter(({ place, isDefault }) => !place && !isDefault);
  const belowCutoff = [...copies.slice(0, COPIES_MAX), ...placed, ...copies.slice(COPIES_MAX)].slice(
    PLUGINS_MAX,
  );
  const withoutBill = rows.filter(({ bill }) => !bill);
  const isComplete = withoutBill.every(({ error }) => error !== undefined);
  return {
    isFinale: round.isFinale,
    toBeat: round.isBooksCluster ? BOOK_SOLUTION_TOTALS[round.isFinale ? 'finale' : 'practice'] : undefined,
    isComplete,
    rows: billed.filter((row) => !belowCutoff.includes(row)),
    placed: placed.map(({ name, place }) => ({ name, place })),
    rest: [
      belowCutoff.length > 0 && formatCount(belowCutoff.length, 'more plugin'),
      withoutBill.length > 0 &&
        `${formatCount(withoutBill.length, 'plugin')} without a bill${isComplete ? '' : ' yet'}`,
    ]
      .filter(Boolean)
      .join(', and '),
  };
}

function toBoardRow(row: RankingRow): BoardRow | [] {
  const { submission, place, bill, bills = [] } = row;
  const name = submission?.name ?? DEFAULT_SCHEDULER;
  return bill ? { name, place, isDefault: !submission, badge: formatBadge(row), bill, bills } : [];
}

/** Returns the headline that announces a place, such as "3rd place: Ada". */
export function describePlace({ placed }: Board, place: number): string {
  const names = placed.filter((each) => each.place === place).map(({ name }) => name);
  const label = `${formatOrdinal(place)} place`;
  if (names.length > NAMES_MAX) return `${names.length} plugins share ${label}`;
  if (names.length > 0) return `${label}: ${names.join(' and ')}`;
  const better = placed.filter((each) => each.place && each.place < place);
  return better.length >= place ? `No ${label}, because of a tie above it` : `No one is in ${label}`;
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

/** Calls `show` with each leaderboard that's broadcast. Returns a function that stops listening. */
export function receiveBoard(show: (board: Board | undefined) => void): () => void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = ({ data }) => data !== ASK && show((JSON.parse(data) as Board | null) ?? undefined);
  channel.postMessage(ASK);
  return () => channel.close();
}
