/**
 * The slide with a step's picture, at one of the animation's stops, or before or after a "What if …?"
 * experiment.
 */
import type { VNode } from 'preact';
import { useEffect, useLayoutEffect, useMemo } from 'preact/hooks';
import { useLazyModule } from '../../browser/base/loading/use-lazy-module.ts';
import { Controls, WithSettings } from '../../browser/pictures/close-ups/frame.tsx';
import { createFrameActions } from '../../browser/pictures/close-ups/live-close-up.tsx';
import { ToolButton } from '../../browser/pictures/close-ups/menu.tsx';
import { Caption, Stage } from '../../browser/pictures/close-ups/stage.tsx';
import { loadStep } from './built-pictures.ts';
import { Scaled } from './scaled.tsx';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { createSlideStore } from './slide-store.ts';
import { StepPictureController, type StepSlideContent } from './step-picture-controller.ts';
import { blurAfterClick, useMovingPointer } from './use-pointer.ts';

type Props = SlideProps & { readonly slide: StepSlideContent };

export function StepSlide(props: Props): VNode {
  const { title, slide, isPreview } = props;
  const built = useLazyModule('the picture', () => loadStep(slide.step.id));
  const store = useMemo(createSlideStore, []);
  const show = useMemo(() => built && new StepPictureController(built, store), [built]);
  // An edit of the agenda can put another stop or what-if at the same position.
  const stopOrWhatIf = slide.kind === 'stop' ? slide.stop : slide.whatIf;
  useLayoutEffect(() => show?.show(slide), [show, slide.row, slide.kind, stopOrWhatIf]);
  useEffect(() => () => store.end(), []);
  const isPointing = useMovingPointer(!isPreview);
  // Warm up the sandbox when the pointer moves. Ignore errors, because the first run reports them.
  useEffect(() => void (isPointing && store.runtimes.warm().catch(() => {})), [isPointing]);

  const picture = (
    <div class="slide-picture" data-tone={show?.closeUp.ground} data-pointing={isPointing || undefined}>
      {show && <Picture {...props} show={show} />}
    </div>
  );
  if (slide.kind === 'stop')
    return (
      <SlideFrame of={props} look="stop" picture={picture}>
        <p class="slide-tag">Step {slide.step.number}</p>
        <Title text={title} />
        <StopList
          names={slide.stops.map((index) => slide.step.stops[index]?.name ?? '')}
          current={slide.stops.indexOf(slide.stop)}
        />
      </SlideFrame>
    );
  const { question = '', setup } = slide.step.whatIfs[slide.whatIf] ?? {};
  return (
    <SlideFrame of={props} look="what-if" picture={picture}>
      <p class="slide-tag">
        Step {slide.step.number}: {slide.kind === 'guess' ? 'Take a guess' : 'What happens'}
      </p>
      <Title text={question} />
      {setup && <Paragraphs text={setup} />}
    </SlideFrame>
  );
}

export const StopList = ({
  names,
  current,
}: {
  readonly names: readonly string[];
  readonly current: number;
}): VNode => (
  <ol class="slide-stops">
    {names.map((name, index) => (
      <li key={index} aria-current={index === current && 'step'} data-passed={index <= current || undefined}>
        {name}
      </li>
    ))}
  </ol>
);

function Picture({ show, slide, isPreview }: Props & { readonly show: StepPictureController }): VNode {
  const { closeUp, playback } = show;
  const state = show.state.value;
  const actions = createFrameActions({ state: show.state, set: (settings) => state.set(settings) }, playback);
  const stage = { closeUp, scene: playback.scene.value, clock: playback.clock };
  const settings = { closeUp, program: state.controlsText.value, set: isPreview ? undefined : actions.set };
  const isChanged = settings.program !== state.original;
  return (
    <>
      <Scaled>
        <figure
          class="close-up"
          aria-busy={state.isPending.value || undefined}
          onClickCapture={blurAfterClick}
        >
          <div class="close-up-picture" data-waiting={state.isPending.value || undefined}>
            <WithSettings {...settings}>
              <Stage {...stage} pick={isPreview ? undefined : actions.pick} />
            </WithSettings>
          </div>
          {!isPreview && (
            <div class="slide-controls" data-changed={isChanged || undefined}>
              <Controls {...settings} />
              {isChanged && <ToolButton label="Reset" press={() => show.show(slide)} />}
            </div>
          )}
        </figure>
      </Scaled>
      <p class="slide-caption" aria-live={isPreview ? 'off' : 'polite'}>
        {slide.kind === 'guess' && !isChanged && <i>Before: </i>}
        {state.label.value?.text ?? <Caption {...stage} />}
      </p>
    </>
  );
}
