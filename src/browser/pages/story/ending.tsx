/**
 * The end of the story: the scenes that a stuck run never reached, and a summary that can be saved as a
 * poster.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { CodeText } from '../../base/code/code-text.tsx';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import { loadForAction } from '../../base/loading/load.ts';
import { posterLinesOf } from '../../pictures/world/story/poster-lines.ts';
import { bookAddress } from './book-address.ts';
import { deployment } from './examples.ts';
import { startStory } from './first-screen.tsx';
import type { PageProps } from './page.ts';
import { takeaway } from './words/describe-run.ts';

export function Unreached({ page }: PageProps): ComponentChildren {
  const { scenes } = page.storyStore.story.value;
  const first = scenes.findIndex(({ state }) => state === 'unreached');
  if (first < 0) return null;
  return (
    <div class="unreached">
      <p class="count">Your run never gets this far</p>
      <ol start={first + 1}>
        {scenes.slice(first).map(({ id }) => (
          <li key={id}>{page.titles[id]}</li>
        ))}
      </ol>
    </div>
  );
}

export function Poster({ page }: PageProps): ComponentChildren {
  const story = page.storyStore.story.value;
  const [failure, setFailure] = useState('');
  const isBare = story.pods.length > 0 && !story.pods[0]?.owner && !story.verdict;
  const save = async (): Promise<void> => {
    const poster = await loadForAction(
      'the poster',
      () => import('../../pictures/world/story/save-poster.ts'),
    );
    await poster?.savePoster(story, bookAddress()).catch(() => setFailure('Couldn’t draw the poster.'));
  };
  const print = async (): Promise<void> =>
    (await loadForAction('the poster', () => import('./print-poster.tsx')))?.printPoster(story);
  return (
    <>
      <h2>
        What happens when you run{' '}
        <code>
          <CodeText line={story.command} />
        </code>
      </h2>
      <ol class="stops">
        {posterLinesOf(story).map(({ number, tone, who, does, scene }) => (
          <li key={number} data-tone={tone}>
            <span class="number">{number}</span>
            {scene.state !== 'unreached' ? (
              <span>
                <strong>{who}</strong> {does}.
              </span>
            ) : (
              <s>
                <span class="visually-hidden">Not reached: </span>
                {who} {does}.
              </s>
            )}
          </li>
        ))}
      </ol>
      <p class="moral">
        <TextWithCode of={takeaway(story)} />{' '}
        {isBare && (
          <button type="button" class="link" onClick={() => startStory(page, deployment.input)}>
            Try a Deployment instead
          </button>
        )}
      </p>
      <p class="actions">
        <button type="button" onClick={save}>
          Save the poster
        </button>
        <button type="button" onClick={print}>
          Print
        </button>
        <span aria-live="polite" aria-atomic="true">
          {failure}
        </span>
      </p>
    </>
  );
}
