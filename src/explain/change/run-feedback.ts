/** Chooses what a card says about a run, from the facts that the page's parts have found out about it. */
import type { PodFate } from './later-steps/verdict.ts';
import type { SentencePair, SentencePart } from './sentence.ts';

/** How a run does on the task that a step's card shows. */
export interface TaskResult {
  readonly isDone: boolean;
  /** What the reader has found out, or else what a near miss lacks. */
  readonly message: string | undefined;
}

/** How an edited step's Pod ends up, and what that answer assumes or leaves out. */
export interface PodVerdict {
  readonly text: string | undefined;
  readonly notes: readonly string[];
  readonly choice?: PodChoice | undefined;
}

/** The Pods of a run that has several, and the key of the one that the page follows. */
export interface PodChoice {
  readonly pods: readonly PodFate[];
  readonly followed: string;
  pick(key: string): void;
}

/** Each fact has one producer, and the facts can arrive in any order. */
export interface FeedbackFacts {
  /** An exercise's verdict. */
  readonly exercise?: readonly SentencePart[] | undefined;
  readonly task?: TaskResult | undefined;
  /** The author's sentence, if the run shows the card's suggested change. */
  readonly authored?: readonly SentencePart[] | undefined;
  readonly verdict?: PodVerdict | 'pending' | undefined;
  /** Whether the result points to a line of YAML that kubectl or the API server refused. */
  readonly isFileRefused?: boolean;
  /** A sentence about the edited YAML files that the run never read. */
  readonly unreadFiles?: string | undefined;
  /** The comparison with a run of the original program. */
  readonly comparison?: SentencePair | 'pending' | 'failed' | undefined;
  /** How the output differs from the one that the build saved. */
  readonly outputChange?: readonly SentencePart[] | undefined;
  /** A hint about a mistake in the code. In the hint and the advice, code is in backquotes. */
  readonly hint?: string | undefined;
  /** What Kubernetes did after a plugin or a webhook threw an error. */
  readonly consequence?: string | undefined;
  /** Why a webhook or a policy failed. */
  readonly admissionAdvice?: string | undefined;
  /** Why the output lacks the lines about a Pod that a webhook has renamed. */
  readonly renamedPod?: string | undefined;
}

export interface RunFeedback {
  /** The summary of the reader's run. It's empty if there's nothing to say. */
  readonly sentence: readonly SentencePart[];
  /** The summary to show when the reader presses "Original". */
  readonly without: readonly SentencePart[];
  readonly notes: readonly string[];
  readonly advice: string | undefined;
  /** Whether both runs have been described, so that the reader can switch between them. */
  readonly isCompared: boolean;
  readonly isPending: boolean;
}

const CHECKING = 'Checking how your Pod ends up…';
const comparisonMessages = {
  // This placeholder keeps the layout from shifting when the comparison arrives.
  pending: 'Comparing with the run without your change…',
  failed: "Couldn't compare the runs. Check your connection and run the program again.",
} as const;

/** Chooses the card's one sentence. What the reader is trying to do comes first, and hides the other reports. */
export function chooseFeedback(facts: FeedbackFacts): RunFeedback {
  const { exercise, task, authored, isFileRefused, outputChange, hint, consequence } = facts;
  const comparison: SentencePair | undefined =
    typeof facts.comparison === 'string'
      ? { sentence: [comparisonMessages[facts.comparison]] }
      : facts.comparison;
  const verdict = facts.verdict === 'pending' ? { text: CHECKING, notes: [] } : facts.verdict;
  const fate = verdict?.text ? [verdict.text] : undefined;
  const effect = authored ?? fate ?? comparison?.sentence ?? outputChange ?? [];
  const feedback: RunFeedback = {
    sentence: exercise ?? effect,
    without: comparison?.without ?? [],
    notes: verdict?.notes ?? [],
    // The verdict already says what Kubernetes did after an error.
    advice:
      hint ?? (consequence && fate ? undefined : (consequence ?? facts.admissionAdvice ?? facts.renamedPod)),
    isCompared: comparison?.without !== undefined,
    isPending: facts.comparison === 'pending' || facts.verdict === 'pending',
  };
  if (task?.isDone) {
    const sentence = [{ mark: '✓ Done.' }, ' ', ...(task.message ? [task.message] : effect)];
    return { ...feedback, sentence, notes: [], advice: undefined };
  }
  if (isFileRefused && !exercise) return { ...feedback, sentence: [], notes: [] };
  if (facts.unreadFiles) return { ...feedback, sentence: [facts.unreadFiles, ' ', ...(fate ?? [])] };
  return task?.message ? { ...feedback, sentence: [{ mark: 'Not yet.' }, ' ', task.message] } : feedback;
}
