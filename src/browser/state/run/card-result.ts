/** The types of what a card shows about a run: its output, and the facts that arrive later. */
import type { MarkedLine } from '../../../explain/change/output-changes.ts';
import type { FeedbackFacts } from '../../../explain/change/run-feedback.ts';
import type { CheckResult } from '../../../explain/exercise/checks.ts';
import type { Output } from '../../../runtime/protocol.ts';

interface YamlProblem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
}

/** What the page's parts have found out about a run. `chooseFeedback` decides which of it the card says. */
export interface ResultFacts extends FeedbackFacts {
  /** A line diff between the outputs of a step's edited program and the original. */
  readonly lines?: readonly MarkedLine[] | undefined;
  /** An exercise's checks. */
  readonly checks?: readonly CheckResult[] | undefined;
  /** Mistakes in the YAML files that didn't stop the program. */
  readonly problems?: readonly YamlProblem[] | undefined;
}

export interface RunOutput {
  /** The text that ran. */
  readonly code: string;
  readonly outputs: readonly Output[];
  /** The run's ID in the store. Undefined for a result from an earlier visit. */
  readonly run?: number;
  /** Whether the reader pressed Run, as opposed to typing or using a control in the picture. */
  readonly wasAskedFor?: boolean;
  /** Whether a timeout, Stop, a crash or a limit ended the program. */
  readonly isUnfinished?: boolean;
  readonly hasBrokenYaml?: boolean;
  /** Which built-in plugins the program has replaced. */
  readonly note?: string | undefined;
}

export type CardResultData = RunOutput & ResultFacts;
