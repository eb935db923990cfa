/** A slide. It fills its parent's box, and scales with it. */
import type { VNode } from 'preact';
import type { SlideProps } from './slide-props.ts';
import './slide.css';

export const SlideView = ({ title, slide }: SlideProps): VNode => (
  <div class="slide-box">
    <section class="slide" data-kind={slide.kind}>
      <h1>{title}</h1>
    </section>
  </div>
);
