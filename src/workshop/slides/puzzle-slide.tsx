/** The slide with a puzzle's picture, at one of its faults or at the book's repair. */
import type { VNode } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { useLazyModule } from '../../browser/base/loading/use-lazy-module.ts';
import { createFaultClock, FaultPlayer } from '../../browser/pictures/first-day/fault-player.tsx';
import type { PuzzleStop } from '../../browser/pictures/first-day/puzzle-stops.ts';
import { stepNumber } from '../../explain/step-number.ts';
import type { CatalogTask } from '../agenda/catalog.ts';
import { loadPuzzle } from './built-pictures.ts';
import { Scaled } from './scaled.tsx';
import { SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import { StopList } from './step-slide.tsx';

export function PuzzleSlide(props: SlideProps & { readonly task: CatalogTask }): VNode {
  const { task, slide, title } = props;
  const stops = useLazyModule('the picture', () => loadPuzzle(task.id));
  const stop = stops?.[slide.part];
  const picture = (
    <div class="slide-picture" data-tone={stop?.closeUp.ground}>
      {stops && <Picture stops={stops} index={slide.part} />}
    </div>
  );
  return (
    <SlideFrame of={props} look="stop" picture={picture}>
      {stop && <p class="slide-tag">Step {stepNumber(stop.step)}</p>}
      <Title text={title} />
      <StopList names={task.pictureStops ?? []} current={slide.part} />
    </SlideFrame>
  );
}

function Picture({ stops, index }: { readonly stops: readonly PuzzleStop[]; readonly index: number }): VNode {
  const clock = useMemo(() => createFaultClock(stops), [stops]);
  useLayoutEffect(() => {
    // Only animate on the way to the next stop.
    if (index === Math.ceil(clock.time.peek()) + 1) clock.goTo(index);
    else clock.seek(index);
    return clock.pause;
  }, [clock, index]);
  return (
    <Scaled>
      <figure class="close-up">
        <FaultPlayer stops={stops} clock={clock} />
      </figure>
    </Scaled>
  );
}
