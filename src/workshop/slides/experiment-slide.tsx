/** The slide with a chapter's experiment. Each position of its slider is a part of the row, so Next moves it. */
import type { VNode } from 'preact';
import { ExperimentSlider } from '../../browser/pages/chapter/experiment-slider.tsx';
import { PlacesWorld } from '../../browser/pictures/world/chapter/places-world.tsx';
import type { CatalogExperiment } from '../agenda/catalog.ts';
import { Scaled } from './scaled.tsx';
import { Paragraphs, SlideFrame, Title } from './slide-frame.tsx';
import type { SlideProps } from './slide-props.ts';
import '../../browser/pages/chapter/experiment.css';

export function ExperimentSlide(props: SlideProps & { readonly experiment: CatalogExperiment }): VNode {
  const { title, experiment, slide, onMoveInRow } = props;
  const { caption = '', places, fates } = experiment.results[slide.part] ?? {};
  const picture = (
    <div class="slide-picture" data-tone="quiet">
      <div class="slide-experiment">
        <ExperimentSlider {...{ experiment, fates }} position={slide.part} onMove={onMoveInRow} />
        <Paragraphs text={caption} />
      </div>
      <Scaled>{(size) => places && <PlacesWorld places={places} {...size} />}</Scaled>
    </div>
  );
  return (
    <SlideFrame of={props} look="experiment" picture={picture}>
      <Title text={title} />
      <Paragraphs text={experiment.question} />
    </SlideFrame>
  );
}
