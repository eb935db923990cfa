/** The list of mysteries, with a filter by topic. The build draws it too, without the reader's progress. */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { topics, topicTitles } from '../core/topics.ts';
import { formatMysteryHash } from './address.ts';
import { MysteryCard, type MysteryProgress, type MysterySummary } from './card.tsx';

const SURPRISE_SEEDS = 9_999;
const groupTitles = {
  easy: 'Start here',
  medium: 'Look closer',
  hard: 'Take your time',
  last: 'The last one',
};

interface Props {
  readonly book: readonly MysterySummary[];
  readonly instructors?: readonly MysterySummary[];
  readonly progressOf?: ((id: string) => MysteryProgress) | undefined;
}

export function ListView({ book, instructors = [], progressOf }: Props): ComponentChildren {
  const [topic, setTopic] = useState('');
  const all = [...instructors, ...book];
  const isShown = (mystery: MysterySummary): boolean => topic === '' || mystery.topic === topic;
  const isSolved = ({ id }: MysterySummary): boolean => progressOf?.(id).isSolved ?? false;
  const groups = [
    { title: 'From your instructor', mysteries: instructors.filter(isShown) },
    ...Object.entries(groupTitles).map(([name, title]) => ({
      title,
      mysteries: book.filter((each) => isShown(each) && (each.last ? 'last' : each.difficulty) === name),
    })),
  ].filter(({ mysteries }) => mysteries.length > 0);
  return (
    <>
      <p class="buttons">
        <button
          type="button"
          class="button main-button"
          id="surprise-me"
          disabled={!progressOf || groups.length === 0}
          onClick={() => location.assign(pickRandomUrl(all.filter(isShown), isSolved))}
        >
          Surprise me
        </button>
        <a href="#symptoms">What should I run first?</a>
        <a href="#your-own">Write your own</a>
        <span class="label">
          {progressOf && `You’ve solved ${all.filter(isSolved).length} of ${all.length}.`}
        </span>
      </p>
      <fieldset class="topics">
        <legend>CKA topic</legend>
        {(['', ...topics] as const).map((each) => (
          <label key={each}>
            <input
              type="radio"
              name="topic"
              value={each}
              checked={each === topic}
              onChange={() => setTopic(each)}
            />
            {each === '' ? 'All' : topicTitles[each]}
          </label>
        ))}
      </fieldset>
      {groups.map(({ title, mysteries }) => (
        <div class="group" key={title}>
          <h2>{title}</h2>
          <div class="cards">
            {mysteries.map((mystery) => (
              <MysteryCard key={mystery.id} mystery={mystery} progress={progressOf?.(mystery.id)} />
            ))}
          </div>
        </div>
      ))}
    </>
  );
}

/**
 * Returns the URL of a random variant. Prefers unsolved mysteries, and saves any marked `last` for the end.
 */
function pickRandomUrl(
  mysteries: readonly MysterySummary[],
  isSolved: (mystery: MysterySummary) => boolean,
): string {
  const unsolved = mysteries.filter((mystery) => !isSolved(mystery));
  const choices =
    [unsolved.filter(({ last }) => !last), unsolved].find(({ length }) => length > 0) ?? mysteries;
  const name = choices[Math.floor(Math.random() * choices.length)]?.id ?? '';
  return `play/${formatMysteryHash({ name, seed: 1 + Math.floor(Math.random() * SURPRISE_SEEDS) })}`;
}
