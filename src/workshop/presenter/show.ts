/**
 * A presentation: the agenda, its slides, and what the instructor can do with them. Every change of slide goes
 * through this class, which needs no class server.
 */
import { computed, type ReadonlySignal } from '@preact/signals';
import type { Agenda, AgendaRow } from '../agenda/agenda.ts';
import { paginateAnswer } from '../agenda/answer-pages.ts';
import { type BookAgenda, type Catalog, type CatalogTask, CONTEST_TASK_ID } from '../agenda/catalog.ts';
import { taskOf } from '../agenda/slide-task.ts';
import { buildSlides, type Slide, type SlidePosition } from '../agenda/slides.ts';
import { draftKeyOf, projectorPathOf } from '../protocol/chapter-cards.ts';
import type { SlideOverlay } from '../slides/slide-props.ts';
import { parseSavedAgenda } from './own-mysteries.ts';
import { DELETED_ROW_KEY, findSlideIndex, followEdit, slideKeysOfRow, withDeletedRow } from './position.ts';
import { enterRow, secondsLeft, withClockToggled, withMinutesAdded } from './schedule.ts';
import type { SharedState } from './shared-state.ts';
import { createInitialState, progressOf, type ShowState, withProgress } from './show-state.ts';

export const EXTRA_MINUTES = 2;
/** How long a second Next is accepted. It expires, so that two stray presses, minutes apart, don't add up. */
const SECOND_NEXT_MS = 8_000;

type Store = Pick<SharedState, 'value' | 'change'>;

export class Slideshow {
  readonly catalog: ReadonlySignal<Catalog>;
  readonly #store: Store;
  readonly #isEmpty: (slide: Slide) => boolean;
  readonly #file = computed(() => {
    const { agendas } = this.catalog.value;
    return agendas.find(({ id }) => id === this.state.agenda) ?? (agendas[0] as BookAgenda);
  });
  readonly #text = computed(() => this.state.edited[this.file.id] ?? this.file.text);
  readonly #parsed = computed(() => this.#parse(this.#text.value));
  readonly #agenda = computed(() => {
    const { deletedRow } = this.state;
    const agenda = this.#parsed.value;
    return deletedRow ? withDeletedRow(agenda, this.#parse(deletedRow.text), deletedRow) : agenda;
  });
  readonly #slides = computed(() => buildSlides(this.agenda));
  readonly #index = computed(() => findSlideIndex(this.agenda, this.state));

  /** @param isEmpty whether a slide has nothing to show, such as a place in the finale that no one took */
  constructor(
    catalog: ReadonlySignal<Catalog>,
    store: Store,
    isEmpty: (slide: Slide) => boolean = () => false,
  ) {
    this.catalog = catalog;
    this.#store = store;
    this.#isEmpty = isEmpty;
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
    return this.#slides.value[this.#index.value] as Slide;
  }

  get row(): AgendaRow {
    return this.agenda.rows[this.slide.row] as AgendaRow;
  }

  /** How many of the task's hints are revealed. The finale keeps those of the contest. */
  get hintsShown(): number {
    const isContest = (row: AgendaRow): boolean => row.kind === 'task' && row.task.id === CONTEST_TASK_ID;
    const row = this.row.kind === 'finale' ? this.agenda.rows.findLast(isContest) : this.row;
    return row?.kind === 'task'
      ? Math.min(progressOf(this.state, row.key).hintsShown, row.task.hints.length)
      : 0;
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

  /** Returns the slide that Next (1) or Back (-1) leads to, passing over skipped rows and empty slides. */
  neighbor(by: -1 | 1): Slide | undefined {
    const [slides, index] = [this.#slides.value, this.#index.value];
    const candidates = (by === 1 ? slides.slice(index + 1) : slides.slice(0, index)).filter(
      (slide) => !this.#isEmpty(slide),
    );
    return by === 1
      ? candidates.find(({ row }) => !progressOf(this.state, this.agenda.rows[row]?.key ?? '').isSkipped)
      : candidates.findLast((slide) => slide.row === this.slide.row || this.#canReturnTo(slide));
  }

  /**
   * Whether Back may land on a slide of an earlier row. After a jump, a row's last slide could be an answer
   * that the room hasn't seen, so Back returns to where the instructor left that row, or else to its start.
   */
  #canReturnTo(slide: Slide): boolean {
    const { key, kind } = this.agenda.rows[slide.row] as AgendaRow;
    const { isSkipped, lastSlide } = progressOf(this.state, key);
    if (isSkipped || (kind === 'task-answer' && lastSlide === undefined)) return false;
    return slide.part === 0 || slideKeysOfRow(this.agenda, key)[slide.part] === lastSlide;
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

  isWaitingForSecondNext(now: number): boolean {
    const { firstNextAt } = this.state;
    return firstNextAt !== undefined && now - firstNextAt < SECOND_NEXT_MS;
  }

  /**
   * Handles Next (1) or Back (-1). If an overlay is open, turns its page or closes it instead of changing the
   * slide. Leaving a task that has time left takes a second Next, and Back cancels the first. Returns the new
   * slide, if it changed.
   */
  move(by: -1 | 1): Slide | undefined {
    if (this.state.isBlank) return void this.toggleBlank();
    const slide = this.state.overlay ? undefined : this.neighbor(by);
    const isWaiting = this.isWaitingForSecondNext(Date.now());
    if (!slide || (by === -1 && isWaiting)) return void this.setOverlay(this.answerPage(by));
    if (by === 1 && !isWaiting && this.#cutsTaskShort(slide))
      return void this.#store.change((state) => ({ ...state, firstNextAt: Date.now() }));
    this.goTo(slide);
    return slide;
  }

  #cutsTaskShort(target: Slide): boolean {
    const { row, slide, state } = this;
    return row.kind === 'task' && target.row !== slide.row && secondsLeft(state, row, Date.now()) > 0;
  }

  goTo(position: SlidePosition): void {
    const row = this.agenda.rows[position.row];
    if (!row) return;
    const slide = slideKeysOfRow(this.agenda, row.key)[position.part] ?? '';
    const isLeavingAnswer = this.slide.kind === 'answer';
    this.#changeInRow((before) => {
      const state = isLeavingAnswer ? withProgress(before, before.row, { isRevealed: true }) : before;
      return {
        ...(row.key === state.row ? state : enterRow(state, row, Date.now())),
        slide,
        movedAt: Math.max(Date.now(), state.movedAt + 1),
        deletedRow: row.key === DELETED_ROW_KEY ? state.deletedRow : undefined,
        overlay: undefined,
        isBlank: false,
        firstNextAt: undefined,
      };
    });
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
    const edit = id === this.file.id && { before: this.agenda, textBefore: before, after: this.#parse(text) };
    // Change the text and the position together, or the room would briefly get another row.
    this.#store.change((state) => ({ ...(edit ? followEdit(state, edit) : state), edited }));
  }

  setOverlay(overlay: SlideOverlay | undefined): void {
    this.#store.change((state) => ({ ...state, overlay, isBlank: false, firstNextAt: undefined }));
  }

  toggleBlank(): void {
    this.#store.change((state) => ({ ...state, isBlank: !state.isBlank }));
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
    if (row.kind === 'step') {
      const whatIf = 'whatIf' in this.slide ? `/${this.slide.kind}/${this.slide.whatIf}` : '';
      return { kind, path: `${row.step.path}#projector/steps/${row.step.id}.ts${whatIf}` };
    }
    if (row.kind === 'chapter')
      return this.slide.kind === 'card' ? undefined : { kind, path: projectorPathOf(row.chapter) };
    if (row.kind !== 'task' || !row.task.cell) return undefined;
    return { kind, path: `${row.task.path.split('#')[0]}#projector/${draftKeyOf(row.task.cell)}` };
  }

  /** Shows the task's next hint, or with -1, hides its last. */
  revealHint(by: -1 | 1 = 1): void {
    const [{ row }, count] = [this, this.hintsShown + by];
    if (row.kind === 'task' && count >= 0 && count <= row.task.hints.length)
      this.#changeInRow((state) => withProgress(state, row.key, { hintsShown: count }));
  }

  /** Gives the current task more time, or with -1, less. */
  addMinutes(sign: -1 | 1 = 1): void {
    const { row } = this;
    if (row.kind === 'task')
      this.#changeInRow((state) => withMinutesAdded(state, row, sign * EXTRA_MINUTES, Date.now()));
  }

  setSkipped(rows: readonly AgendaRow[], isSkipped: boolean): void {
    this.#changeInRow((state) =>
      rows.reduce((next, { key }) => withProgress(next, key, { isSkipped }), state),
    );
  }

  toggleClock(): void {
    this.#changeInRow((state) => withClockToggled(state, Date.now()));
  }

  setJoinLine(joinLine: string): void {
    this.#store.change((state) => ({ ...state, joinLine }));
  }

  setJoinAddress(joinAddress: string): void {
    this.#store.change((state) => ({ ...state, joinAddress }));
  }

  /** Updates the state after filling in the current row's key, which is empty until the instructor begins. */
  #changeInRow(update: (state: ShowState) => ShowState): void {
    this.#store.change((state) => update({ ...state, row: this.row.key }));
  }

  /** Parses a saved text, and falls back to the built-in agenda if that text is invalid. */
  #parse(text: string): Agenda {
    const catalog = this.catalog.value;
    return parseSavedAgenda(text, catalog) ?? (parseSavedAgenda(this.file.text, catalog) as Agenda);
  }
}
