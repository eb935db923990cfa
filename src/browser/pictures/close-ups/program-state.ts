/**
 * A pure reducer for one program that a close-up draws: a card's, or a copy of the book's. It takes the program's
 * files and the page's runs, and says which run the picture shows.
 */
import { hasErrors } from '../../../explain/questions/half-typed.ts';
import { wasNotRun } from '../../state/run/outcome.ts';
import { isCurrent, type PageRun } from '../../state/run/run.ts';

export interface ProgramState {
  /** Identifies this program's runs in the store. */
  readonly key: string;
  /** The program's text before any edits. */
  readonly original: string;
  /** The program's files now. */
  readonly text: string;
  /** Whether the text is someone else's. The controls then edit it, but don't run it. */
  readonly waitsForRun?: boolean;
  /** Whether the next run follows typing. The controls then keep their values until it has ended. */
  readonly isTyped?: boolean;
  /** The run that a copy wants. Each change makes a new object. A card asks for its runs by itself. */
  readonly wanted?: { readonly text: string; readonly timeoutMs: number | undefined };
  /** A copy's text before Reset, so that it can be undone until the next change. */
  readonly dropped?: string | undefined;
  /** The subject and view that the reader has picked, which the run may not have. */
  readonly picked?: string | undefined;
  /** Whether a run of the program is planned, or under way. */
  readonly isBusy?: boolean;
  /** Whether the store's latest run is this program's, and hasn't ended. */
  readonly isRunning?: boolean;
  /** The last run that followed a change or a press, once it has ended. It may have no cluster to draw. */
  readonly attempt?: PageRun | undefined;
  /** The program's last run that the store has shown. */
  readonly shown?: PageRun | undefined;
  /** The last of those that ended without an error. */
  readonly lastGood?: PageRun | undefined;
  /** The last of those whose end no terminal command has replaced. */
  readonly lastWhole?: PageRun | undefined;
  /** The run without the reader's change, while they've switched to it. */
  readonly without?: PageRun | undefined;
}

export type ProgramAction =
  /** A card's draft has changed, by whatever means. */
  | ({ readonly type: 'drafted' } & Required<Pick<ProgramState, 'text' | 'waitsForRun' | 'isTyped'>>)
  /** A control has changed a copy, or the reader wants to run it again. */
  | {
      readonly type: 'changed';
      readonly text: string;
      readonly isReset?: boolean;
      readonly timeoutMs?: number | undefined;
    }
  | { readonly type: 'picked'; readonly picked: string | undefined }
  /** The store has changed. Its runs may be another program's. */
  | ({ readonly type: 'ran'; readonly isBusy: boolean } & StoreRuns);

type StoreRuns = Readonly<Record<'latest' | 'shown' | 'without', PageRun | undefined>>;

export const createProgramState = (key: string, original: string): ProgramState => ({
  key,
  original,
  text: original,
});

export function reduceProgram(state: ProgramState, action: ProgramAction): ProgramState {
  const changes = applyAction(state, action);
  // Keep the same object if another program has run, so that this one's picture isn't drawn again.
  const isSame = Object.entries(changes).every(([key, value]) => state[key as keyof ProgramState] === value);
  return isSame ? state : { ...state, ...changes };
}

function applyAction(state: ProgramState, action: ProgramAction): Partial<ProgramState> {
  switch (action.type) {
    case 'drafted':
      return { text: action.text, waitsForRun: action.waitsForRun, isTyped: action.isTyped };
    case 'changed': {
      const { text, timeoutMs, isReset } = action;
      return { text, wanted: { text, timeoutMs }, dropped: isReset ? state.text : undefined };
    }
    case 'picked':
      return { picked: action.picked };
    case 'ran':
      return { isBusy: action.isBusy, ...takeRuns(state, action) };
  }
}

function takeRuns(state: ProgramState, runs: StoreRuns): Partial<ProgramState> {
  const [latest, shown] = [runs.latest, runs.shown].map((run) =>
    run?.cell?.key === state.key ? run : undefined,
  );
  // The page and the terminal only repeat a run that the picture already has.
  const isAttempt =
    latest && latest.status !== 'pending' && latest.purpose !== 'page' && latest.purpose !== 'terminal';
  const isGood =
    shown && (shown.id === state.lastGood?.id || (shown.status !== 'pending' && !hasErrors(shown)));
  return {
    isRunning: latest?.status === 'pending',
    without: shown && runs.without,
    ...(isAttempt && latest.id !== state.attempt?.id && { attempt: latest }),
    ...(shown && { shown }),
    ...(isGood && { lastGood: shown }),
    ...(shown?.stretches.length === 0 && { lastWhole: shown }),
  };
}

/** Whether the last attempt has ended without anything to draw, as after a syntax error. */
export function isUndrawable({ attempt, shown }: ProgramState): boolean {
  return attempt !== undefined && attempt.status !== 'stopped' && attempt.id > (shown?.id ?? 0);
}

/** Returns the run in the picture, or undefined for the build's. A failed run isn't drawn next to a newer one's error. */
export const drawnRunOf = (state: ProgramState): PageRun | undefined =>
  isUndrawable(state) ? state.lastGood : state.shown;

/** Returns the files of the run in the picture. */
export const drawnCodeOf = (state: ProgramState): string => drawnRunOf(state)?.cell?.code ?? state.original;

/** Whether a run is on its way, so that the picture may not match the files yet. */
export const isPending = ({ isRunning, isBusy, attempt, text }: ProgramState): boolean =>
  !!isRunning || (!!isBusy && !isCurrent(attempt?.cell, text));

/** Whether the last attempt's code has a mistake, so that the picture shows other code. */
export function hasFailed(state: ProgramState): boolean {
  const { attempt, isRunning } = state;
  if (!attempt || isRunning || wasNotRun(attempt)) return false;
  return isUndrawable(state) || (hasErrors(attempt) && !isCurrent(attempt.cell, drawnCodeOf(state)));
}
