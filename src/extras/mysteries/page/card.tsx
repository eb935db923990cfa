/** Renders one entry in the list of mysteries (broken clusters to repair). */
import type { ComponentChildren } from 'preact';
import { TextWithCode } from '../../../browser/base/code/text-with-code.tsx';
import { topicTitles } from '../core/topics.ts';
import type { MysteryVariant } from '../core/variant.ts';
import { formatMysteryHash } from './address.ts';

/** The fields that the list shows. `story` depends on the seed, and is given for seed 1. */
export interface MysterySummary
  extends Pick<MysteryVariant, 'title' | 'story' | 'difficulty' | 'topic' | 'last'> {
  readonly id: string;
}

export const summaryOf = (
  id: string,
  { title, story, difficulty, topic, last }: MysteryVariant,
): MysterySummary => ({
  id,
  title,
  story,
  difficulty,
  topic,
  last,
});

export interface MysteryProgress {
  readonly isSolved: boolean;
  readonly sawSolution: boolean;
  /** The seed of the game that the reader has started and not finished, if any. */
  readonly unfinishedSeed: number | undefined;
}

interface Props {
  readonly mystery: MysterySummary;
  readonly progress: MysteryProgress | undefined;
}

export const MysteryCard = ({
  mystery: { id, title, story, difficulty, topic, last },
  progress,
}: Props): ComponentChildren => (
  <article
    class="card"
    id={id}
    data-last={last ? '' : undefined}
    data-solved={progress?.isSolved ? '' : undefined}
  >
    <h3>
      <a href={`play/${formatMysteryHash({ name: id, seed: progress?.unfinishedSeed ?? 1 })}`}>
        <TextWithCode of={title} />
      </a>
    </h3>
    <p>
      <TextWithCode of={story} />
    </p>
    <p class="facts">
      <span class="difficulty" data-difficulty={difficulty}>
        {difficulty}
      </span>{' '}
      <span>{topicTitles[topic]}</span> <b class="status">{progress && statusOf(progress)}</b>
    </p>
  </article>
);

function statusOf({ isSolved, sawSolution, unfinishedSeed }: MysteryProgress): string {
  if (isSolved) return sawSolution ? '✓ Solved with the solution' : '✓ Solved';
  if (unfinishedSeed !== undefined) return `Continue variant ${unfinishedSeed}`;
  return sawSolution ? 'Saw the solution' : '';
}
