/** A mystery in the list. */
import type { ComponentChildren } from 'preact';
import { Words } from '../../../browser/base/code/words.tsx';
import { topicTitles } from '../core/topics.ts';
import type { Variant } from '../core/variant.ts';
import { hashOf } from './address.ts';

/** What the list shows of a mystery. The story is that of variant 1, which the link opens. */
export interface Summary extends Pick<Variant, 'title' | 'story' | 'difficulty' | 'topic' | 'last'> {
  readonly id: string;
}

export const summaryOf = (id: string, { title, story, difficulty, topic, last }: Variant): Summary => ({
  id,
  title,
  story,
  difficulty,
  topic,
  last,
});

export interface Progress {
  readonly isSolved: boolean;
  readonly sawSolution: boolean;
  /** The variant that the reader has started and not finished. */
  readonly unfinishedSeed: number | undefined;
}

interface Props {
  readonly mystery: Summary;
  readonly progress: Progress | undefined;
}

export const Card = ({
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
      <a href={`play/${hashOf({ name: id, seed: progress?.unfinishedSeed ?? 1 })}`}>
        <Words of={title} />
      </a>
    </h3>
    <p>
      <Words of={story} />
    </p>
    <p class="facts">
      <span class="difficulty" data-difficulty={difficulty}>
        {difficulty}
      </span>{' '}
      <span>{topicTitles[topic]}</span> <b class="status">{progress && statusOf(progress)}</b>
    </p>
  </article>
);

function statusOf({ isSolved, sawSolution, unfinishedSeed }: Progress): string {
  if (isSolved) return sawSolution ? '✓ Solved with the solution' : '✓ Solved';
  if (unfinishedSeed !== undefined) return `Continue variant ${unfinishedSeed}`;
  return sawSolution ? 'Saw the solution' : '';
}
