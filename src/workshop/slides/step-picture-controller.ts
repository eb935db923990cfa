/**
 * Controls a step's picture across its slides. The picture's controls edit a temporary copy of the book's
 * program, which is discarded at the next slide.
 */

import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Display } from '../../browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../browser/pictures/close-ups/close-up-state.ts';
import { createPlayback, type Playback } from '../../browser/pictures/close-ups/playback.ts';
import { createCopy } from '../../browser/pictures/close-ups/program-runs.ts';
import { type Setting, withSettings } from '../../browser/pictures/close-ups/settings.ts';
import type { PageStore } from '../../browser/state/run/page-store.ts';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import { programOfText } from '../../runtime/card-text.ts';
import type { Slide } from '../agenda/slides.ts';
import type { BuiltStep } from './built-pictures.ts';

export type StepSlideContent = Extract<Slide, { readonly step: unknown }>;

export class StepPictureController {
  readonly closeUp: CloseUp;
  readonly state: ReadonlySignal<CloseUpState>;
  readonly playback: Playback;
  readonly #built: BuiltStep;
  readonly #store: PageStore;
  readonly #state: Signal<CloseUpState>;
  #shown: StepSlideContent | undefined;
  #copies = 0;

  constructor(built: BuiltStep & { readonly closeUp: CloseUp }, store: PageStore, display?: Display) {
    this.closeUp = built.closeUp;
    this.#built = built;
    this.#store = store;
    this.state = this.#state = signal(this.#createState(undefined));
    this.playback = createPlayback(
      this.closeUp,
      computed(() => this.state.value.scene.value),
      display,
    );
  }

  /**
   * Shows a slide's picture. Only animates when advancing from the slide just before it, and otherwise jumps.
   */
  show(slide: StepSlideContent): void {
    const isNext = this.#shown?.row === slide.row && this.#shown.part + 1 === slide.part;
    const isChanged = this.state.peek().hasRun.peek();
    this.#shown = slide;
    this.#state.value = this.#createState(this.#whatIfOf(slide));
    const shouldAnimate = isNext && !isChanged && slide.kind !== 'guess';
    this.playback.show(
      slide.kind === 'stop' ? slide.step.stops[slide.stop]?.name : undefined,
      shouldAnimate ? 'move' : 'cut',
    );
  }

  /**
   * Returns the what-if whose run a slide shows, or undefined for the book's default run. A `guess` slide
   * shows the previous what-if, if the new one includes all of that one's settings.
   */
  #whatIfOf(slide: StepSlideContent): BuiltWhatIf | undefined {
    if (slide.kind === 'stop') return undefined;
    const [previous, current] = [this.#built.whatIfs[slide.whatIf - 1], this.#built.whatIfs[slide.whatIf]];
    if (slide.kind === 'outcome') return current;
    const isInCurrent = ([name, value]: [string, Setting]): boolean =>
      [value].flat().every((item) => [current?.set[name]].flat().includes(item));
    return Object.entries(previous?.set ?? {}).every(isInCurrent) ? previous : undefined;
  }

  #createState(whatIf: BuiltWhatIf | undefined): CloseUpState {
    const [{ closeUp }, store, key] = [this, this.#store, `#slide-${++this.#copies}`];
    const original = withSettings(this.#built.program, whatIf?.set ?? {}, closeUp.settings);
    const source = { name: closeUp.program, title: 'the book’s program', build: programOfText };
    const program = createCopy(key, original, store, source);
    return new CloseUpState(closeUp, (whatIf ?? this.#built).scene, program);
  }
}
