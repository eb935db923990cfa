/** Chooses what a card says about a run, from the facts that the page's parts have found out about it. */
import type { SentencePair, SentencePart } from './sentence.ts';

/** Each fact has one producer, and the facts can arrive in any order. */
export interface FeedbackFacts {
  /** An exercise's verdict. */
  readonly exercise?: readonly SentencePart[] | undefined;
  /** The author's sentence, if the run shows the card's suggested change. */
  readonly authored?: readonly SentencePart[] | undefined;
  /** What a step's picture says, if it shows something new. */
  readonly picture?: SentencePair | undefined;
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
}

export interface RunFeedback {
  /** The summary of the reader's run. It's empty if there's nothing to say. */
  readonly sentence: readonly SentencePart[];
  /** The summary to show when the reader presses "Original". */
  readonly without: readonly SentencePart[];
  /** The parts of the two summaries that the picture already shows. */
  readonly captions: readonly SentencePart[];
  readonly advice: string | undefined;
  /** Whether `sentence` outranks a comparison, so that the original program needn't run for it. */
  readonly isAnswered: boolean;
  /** Whether both runs have been described, so that the reader can switch between them. */
  readonly isCompared: boolean;
  readonly isPending: boolean;
}

const comparisonMessages = {
  // This placeholder keeps the layout from shifting when the comparison arrives.
  pending: 'Comparing with the run without your change…',
  failed: "Couldn't compare the runs. Check your connection and run the program again.",
} as const;

export function chooseFeedback(facts: FeedbackFacts): RunFeedback {
  const { exercise, authored, picture, outputChange, hint, consequence, admissionAdvice } = facts;
  const comparison: SentencePair | undefined =
    typeof facts.comparison === 'string'
      ? { sentence: [comparisonMessages[facts.comparison]] }
      : facts.comparison;
  const failedCommand = (picture?.isOpen && comparison?.failedCommand) || [];
  const answer = exercise ?? authored ?? picture?.sentence.concat(failedCommand);
  return {
    sentence: answer ?? comparison?.sentence ?? outputChange ?? [],
    without: picture?.without ?? comparison?.without ?? [],
    captions: picture?.captions ?? [],
    // A picture's sentence already says what Kubernetes did after an error.
    advice: hint ?? (consequence && picture ? undefined : (consequence ?? admissionAdvice)),
    isAnswered: answer !== undefined,
    isCompared: comparison?.without !== undefined,
    isPending: facts.comparison === 'pending',
  };
}
