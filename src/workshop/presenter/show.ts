/** A presentation: the agenda, its slides, and what the instructor can do with them. It needs no class server. */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import { paginateAnswer } from '../agenda/answer-pages.ts';
import { type BookAgenda, type Catalog, type CatalogTask, CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { parseAgenda } from '../agenda/parse.ts';
import { taskOf } from '../agenda/slide-task.ts';
import { buildSlides, type Slide, type SlidePosition } from '../agenda/slides.ts';
import type { SlideOverlay } from '../slides/slide-props.ts';
import type { SharedState } from './shared-state.ts';
import {
  addToCurrentRow,
  createInitialState,
  findSlideIndex,
  moveToSlide,
  type ShowState,
  withClockToggled,
} from './show-state.ts';

export const EXTRA_MINUTES = 2;

type Store = Pick<SharedState, 'value' | 'change'>;

export class Slideshow {
  readonly catalog: ReadonlySignal<Catalog>;
  readonly #store: Store;
  readonly #file = computed(() => {
    const { agendas } = this.catalog.value;
    return agendas.find(({ id }) => id === this.state.agenda) ?? (agendas[0] as BookAgenda);
  });
  readonly #text = computed(() => this.state.edited[this.file.id] ?? this.file.text);
  /**
   * The parsed agenda. Falls back to the built-in version if the edited one is no longer valid, such as when
   * it names a deleted mystery.
   */
  readonly #agenda = computed(() => {
    const edited = parseAgenda(this.#text.value, this.catalog.value);
    const parsed = 'agenda' in edited ? edited : parseAgenda(this.file.text, this.catalog.value);
    return (parsed as { agenda: Agenda }).agenda;
  });
  readonly #slides = computed(() => buildSlides(this.agenda));
  readonly #index = computed(() => findSlideIndex(this.#slides.value, this.state));

  constructor(catalog: ReadonlySignal<Catalog>, store: Store) {
    this.catalog = catalog;
    this.#store = store;
  }

  get state(): ShowState {
    return this.#store.value;
  }

  /** The built-in version of the current agenda, without the instructor's edits. */
  get file(): BookAgenda {
    return this.#file.value;
  }

  get agenda(): Agenda {
    return this.#agenda.value;
  }

  get slide(): Slide {
    return this.neighbor(0) as Slide;
  }

  get row(): AgendaRow {
    return this.agenda.rows[this.slide.row] as AgendaRow;
  }

  get hintsShown(): number {
    return this.state.hintsShown[this.slide.row] ?? 0;
  }

  /** The task whose answer can cover this slide. The contest's answer waits until the finale has a winner. */
  get #answerableTask(): CatalogTask | undefined {
    const task = taskOf(this.slide, this.catalog.value);
    const isFinaleAhead = this.#slides.value
      .slice(this.#index.value + 1)
      .some(({ kind }) => kind === 'podium');
    if (task?.id === CONTEST_TASK_ID && isFinaleAhead) return undefined;
    return task?.answer.length ? task : undefined;
  }

  neighbor(by: -1 | 0 | 1): Slide | undefined {
    return this.#slides.value[this.#index.value + by];
  }

  /**
   * Returns the overlay for the answer's next or previous page, if the answer is shown and has such a page.
   */
  answerPage(by: -1 | 1): SlideOverlay | undefined {
    const [{ overlay }, task] = [this.state, this.#answerableTask];
    if (overlay?.kind !== 'answer' || !task) return undefined;
    const page = (overlay.page ?? 0) + by;
    return paginateAnswer(task.answer)[page] && { ...overlay, page };
  }

  /**
   * Handles Next (1) or Back (-1). If an overlay is open, turns its page or closes it instead of changing the
   * slide. Returns the new slide, if it changed.
   */
  move(by: -1 | 1): Slide | undefined {
    const slide = this.state.overlay ? undefined : this.neighbor(by);
    if (slide) this.goTo(slide);
    else this.setOverlay(this.answerPage(by));
    return slide;
  }

  goTo(position: SlidePosition): void {
    this.#store.change((state) => moveToSlide(state, position, this.agenda, Date.now()));
  }

  /** Goes to the first slide of one of the book's agendas, and resets the clock. */
  start(id: string): void {
    this.#store.change((state) => createInitialState(id, state));
  }

  /** Replaces a built-in agenda's text with an edited version, which must be valid. */
  setAgendaText({ id, text: original }: BookAgenda, text: string): void {
    const { [id]: before = original, ...others } = this.state.edited;
    const edited = text === original ? others : { ...others, [id]: text };
    if (text === before) return;
    const { title, kind } = this.row;
    this.#store.change((state) => ({ ...state, edited }));
    // Stay on the same row, even if the edit added or removed rows above it.
    const isSame = (each: AgendaRow): boolean => each.title === title && each.kind === kind;
    const row = this.agenda.rows.findIndex(isSame);
    if (row >= 0 && !isSame(this.row)) this.#store.change((state) => ({ ...state, row }));
  }

  setOverlay(overlay: SlideOverlay | undefined): void {
    this.#store.change((state) => ({ ...state, overlay }));
  }

  /** Shows or hides an overlay, if the row has one of that kind. */
  toggleOverlay(kind: SlideOverlay['kind']): void {
    const overlay = this.overlayOf(kind);
    if (overlay) this.setOverlay(this.state.overlay?.kind === kind ? undefined : overlay);
  }

  overlayOf(kind: SlideOverlay['kind']): SlideOverlay | undefined {
    const { row } = this;
    if (kind === 'join' || kind === 'ranking') return { kind };
    if (kind === 'answer') return this.#answerableTask && { kind };
    if (row.kind === 'step') return { kind, path: `${row.step.path}#projector/steps/${row.step.id}.ts` };
    if (row.kind !== 'task' || !row.task.cell) return undefined;
    return { kind, path: `${row.task.path.split('#')[0]}#projector/${row.task.cell}` };
  }

  /** Shows the task's next hint, or with -1, hides its last. */
  revealHint(by: -1 | 1 = 1): void {
    const [{ row }, count] = [this, this.hintsShown + by];
    if (row.kind === 'task' && count >= 0 && count <= row.task.hints.length)
      this.#store.change((state) => addToCurrentRow(state, 'hintsShown', by));
  }

  addMinutes(): void {
    this.#store.change((state) => addToCurrentRow(state, 'extraMinutes', EXTRA_MINUTES));
  }

  toggleClock(): void {
    this.#store.change((state) => withClockToggled(state, Date.now()));
  }

  setJoinLine(joinLine: string): void {
    this.#store.change((state) => ({ ...state, joinLine }));
  }
}
