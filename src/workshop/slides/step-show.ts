/** Moves a step's picture from slide to slide. Its controls change a copy of the book's program, until the next slide. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import type { Display } from '../../browser/pictures/clock/clock.ts';
import type { CloseUp } from '../../browser/pictures/close-ups/close-up.ts';
import { CloseUpState } from '../../browser/pictures/close-ups/close-up-state.ts';
import { createPlayback, type Playback } from '../../browser/pictures/close-ups/playback.ts';
import { type Setting, withSettings } from '../../browser/pictures/close-ups/settings.ts';
import type { PageStore } from '../../browser/state/run/page-store.ts';
import type { BuiltWhatIf } from '../../browser/widgets/close-up/step-runs.ts';
import { programOfText } from '../../runtime/card-text.ts';
import { BOOK_RUN_TIMEOUT_MS } from '../../runtime/protocol.ts';
import type { Slide } from '../agenda/slides.ts';
import type { BuiltStep } from './built-pictures.ts';

export type StepMoment = Extract<Slide, { readonly step: unknown }>;

export class StepShow {
  readonly closeUp: CloseUp;
  readonly state: ReadonlySignal<CloseUpState>;
  readonly playback: Playback;
  readonly #built: BuiltStep;
  readonly #store: PageStore;
  readonly #state: Signal<CloseUpState>;
  #shown: StepMoment | undefined;
  #copies = 0;

  constructor(built: BuiltStep & { readonly closeUp: CloseUp }, store: PageStore, display?: Display) {
    this.closeUp = built.closeUp;
    this.#built = built;
    this.#store = store;
    this.state = this.#state = signal(this.#copyOf(undefined));
    this.playback = createPlayback(
      this.closeUp,
      computed(() => this.state.value.scene.value),
      display,
    );
  }

  /** Only Next plays the way to a slide. Anything else cuts to it. */
  show(slide: StepMoment): void {
    const isNext = this.#shown?.row === slide.row && this.#shown.part + 1 === slide.part;
    const isChanged = this.state.peek().hasRun.peek();
    this.#shown = slide;
    this.#state.value = this.#copyOf(this.#whatIfOf(slide));
    const plays = isNext && !isChanged && slide.kind !== 'guess';
    this.playback.show(
      slide.kind === 'stop' ? slide.step.stops[slide.stop] : undefined,
      plays ? 'move' : 'cut',
    );
  }

  /** A guess starts from the book's run, or from the what-if before it if it keeps all of that one's values. */
  #whatIfOf(slide: StepMoment): BuiltWhatIf | undefined {
    if (slide.kind === 'stop') return undefined;
    const [before, own] = [this.#built.whatIfs[slide.whatIf - 1], this.#built.whatIfs[slide.whatIf]];
    if (slide.kind === 'outcome') return own;
    const isKept = ([name, value]: [string, Setting]): boolean =>
      [value].flat().every((item) => [own?.set[name]].flat().includes(item));
    return Object.entries(before?.set ?? {}).every(isKept) ? before : undefined;
  }

  #copyOf(whatIf: BuiltWhatIf | undefined): CloseUpState {
    const [{ closeUp }, store, key] = [this, this.#store, `#slide-${++this.#copies}`];
    const original = withSettings(this.#built.program, whatIf?.set ?? {}, closeUp.settings);
    let code = original;
    return new CloseUpState(closeUp, (whatIf ?? this.#built).scene, store, {
      key,
      original,
      change: async (change) => void (code = change(code)),
      run: (timeoutMs = BOOK_RUN_TIMEOUT_MS) =>
        Promise.all([
          store.runtimes.warmParts(closeUp.program),
          store.start({
            program: programOfText(code),
            trigger: 'control',
            title: 'the book’s program',
            cell: { key, code },
            timeoutMs,
          }),
        ]),
    });
  }
}
