/** Why a page runs a program. The purpose decides the run's default limit, its worker, and whether its result is cached. */
import { BOOK_RUN_TIMEOUT_MS, RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';

declare global {
  interface Document {
    /** Replaces the usual time limits of a run. Browser tests set it, because several of them share one machine. */
    runLimitMs?: number | undefined;
  }
}

export interface PurposeRules {
  readonly limitMs: () => number;
  /** Whether a simulation gets more time while it makes progress. That needs a way to stop it. */
  readonly isPatient?: true;
  /** Whether the program may run in a used worker, where the engine is already compiled. */
  readonly reusesWorker?: true;
  readonly isCached?: true;
  /** Whether it runs in a second sandbox, so that it never holds up the card's next run. */
  readonly isAside?: true;
}

/** How much real time an edited program gets on this page. */
export const runLimitMs = (): number => globalThis.document?.runLimitMs ?? RUN_TIMEOUT_MS;
const bookLimitMs = (): number => BOOK_RUN_TIMEOUT_MS;

const table = {
  /** The reader pressed Run. */
  button: { limitMs: runLimitMs, isPatient: true },
  /** The card's text changed. If the code is half typed, the page keeps the run before it. */
  typing: { limitMs: runLimitMs, isPatient: true, reusesWorker: true },
  /** A control in the picture changed the card, or the reader left a failing plugin or hook. */
  control: { limitMs: runLimitMs, isPatient: true, reusesWorker: true },
  /** A control changed a copy of the book's program, or the page warms up the engine with one. */
  copy: { limitMs: bookLimitMs, isPatient: true, reusesWorker: true },
  /** The terminal needed a cluster, or changed one at an earlier moment. */
  terminal: { limitMs: bookLimitMs, isPatient: true },
  /** The page needed a run of its own, such as a mystery's. */
  page: { limitMs: bookLimitMs },
  /** A run whose program stays alive for questions, such as the one without the reader's change. */
  reference: { limitMs: bookLimitMs, isPatient: true, isCached: true },
  /** A run that a verdict needs. It gets twice the time, because no button gives it more. */
  test: { limitMs: () => 2 * runLimitMs(), reusesWorker: true, isCached: true },
  /** A run that finds out what happens later, such as how an edited step's Pod ends up. */
  outlook: { limitMs: bookLimitMs, isPatient: true, reusesWorker: true, isCached: true, isAside: true },
  /** One of a contest entry's runs. */
  entry: { limitMs: bookLimitMs, reusesWorker: true },
} satisfies Record<string, PurposeRules>;

export type Purpose = keyof typeof table;

export const purposes: Readonly<Record<Purpose, PurposeRules>> = table;
