/**
 * The slide for one scene of the title page's story. The instructor's changes in the picture last until the
 * next slide.
 */
import type { VNode } from 'preact';
import { useMemo, useRef, useState } from 'preact/hooks';
import { load } from '../../browser/base/loading/load.ts';
import { useLazyModule } from '../../browser/base/loading/use-lazy-module.ts';
import { plainPod } from '../../browser/pages/story/examples.ts';
import { describeInterventionResult } from '../../browser/pages/story/words/interventions.ts';
import { createClock } from '../../browser/pictures/clock/clock.ts';
import { buildScript } from '../../browser/pictures/world/story/frame.ts';
import type { Handle } from '../../browser/pictures/world/story/handles.ts';
import { StoryWorld, type StoryWorldProps } from '../../browser/pictures/world/story/story-world.tsx';
import type { Story } from '../../explain/story/story.ts';
import type { CatalogScene } from '../agenda/catalog.ts';
import { loadStory } from './built-pictures.ts';
import { Scaled } from './scaled.tsx';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { blurAfterClick, useMovingPointer } from './use-pointer.ts';

/**
 * A rerun of the story with the instructor's change. `message` is set while it's running, or if it failed.
 */
type Rerun = { readonly scene: string; readonly story?: Story; readonly message?: string };

export function SceneSlide(props: SlideProps & { readonly scene: CatalogScene }): VNode {
  const { isPreview } = props;
  const { id: scene, title, sentence } = props.scene;
  const defaultStory = useLazyModule('the picture', loadStory);
  const [lastRerun, setRerun] = useState<Rerun>();
  if (lastRerun && lastRerun.scene !== scene) setRerun(undefined);
  const rerun = lastRerun?.scene === scene ? lastRerun : undefined;
  const story = rerun?.story ?? defaultStory;
  const script = useMemo(() => story && buildScript(story), [story]);
  const box = useRef<HTMLDivElement>(null);
  const isPointing = useMovingPointer(!isPreview);

  const handleTouch = async ({ leadsTo }: Handle): Promise<void> => {
    if (leadsTo.length === 0) return setRerun(undefined);
    setRerun({ ...rerun, scene, message: 'Running it again…' });
    const changedStory = await runStory(box.current as Element, leadsTo).catch(() => undefined);
    setRerun(changedStory ? { scene, story: changedStory } : { scene, message: 'Couldn’t run this story.' });
  };
  const picture = (
    <div
      class="slide-picture"
      ref={box}
      data-pointing={isPointing || undefined}
      onClickCapture={blurAfterClick}
    >
      {script && <SceneWorld script={script} scene={scene} onTouch={isPreview ? undefined : handleTouch} />}
    </div>
  );
  const result = rerun?.message ?? (rerun?.story && describeSceneResult(rerun.story, scene));
  return (
    <SlideFrame of={props} look="scene" picture={picture}>
      <Title text={title} />
      {result ? <Paragraphs class="slide-result" text={result} /> : <Paragraphs text={sentence} />}
    </SlideFrame>
  );
}

async function runStory(element: Element, interventions: Handle['leadsTo']): Promise<Story | undefined> {
  const { runInSandbox } = await load(
    'the cluster',
    () => import('../../browser/pages/story/run-in-sandbox.ts'),
  );
  const { output } = await runInSandbox(element, { input: plainPod.input, programs: {}, interventions });
  return output && 'story' in output ? output.story : undefined;
}

function describeSceneResult(story: Story, id: string): string | undefined {
  const scene = story.scenes.find((each) => each.id === id);
  return scene && Object.values(describeInterventionResult(story, scene)).join(' ').trim();
}

export function SceneWorld(props: Omit<StoryWorldProps, 'clock'>): VNode {
  const clock = useMemo(() => createClock([]), []);
  return (
    <Scaled>
      <StoryWorld {...props} clock={clock} />
    </Scaled>
  );
}
