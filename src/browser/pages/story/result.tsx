/**
 * Describes the result of the reader's intervention, such as stopping the scheduler. Each sentence is dimmed
 * until the animation reaches it.
 */
import { useComputed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { StoryScene } from '../../../explain/story/story.ts';
import { TextWithCode } from '../../base/code/text-with-code.tsx';
import type { StoryScript } from '../../pictures/world/story/frame.ts';
import { stopAfter } from '../../pictures/world/story/timeline.ts';
import type { PageProps } from './page.ts';
import { describeInterventionResult } from './words/interventions.ts';

interface Props extends PageProps {
  readonly script: StoryScript;
  readonly scene: StoryScene;
}

export function InterventionResult({ page, script: { story, timeline }, scene }: Props): ComponentChildren {
  const stop = useComputed(() => Math.floor(page.clock.time.value)).value;
  const isUpcoming = (beat: string): boolean =>
    page.storyStore.scene.value === scene.id &&
    beat !== 'start' &&
    stop < stopAfter(timeline, scene.id, beat);
  const quote = story.verdict?.isIntended && story.verdict.quote;
  return (
    <>
      <p>
        {Object.entries(describeInterventionResult(story, scene)).map(
          ([beat, text]) =>
            text && (
              <span key={text} class={isUpcoming(beat) ? 'upcoming' : undefined}>
                <TextWithCode of={`${text} `} />
              </span>
            ),
        )}
      </p>
      {quote && (
        <pre tabIndex={0} class={isUpcoming('end') ? 'upcoming' : undefined}>
          {quote}
        </pre>
      )}
    </>
  );
}
