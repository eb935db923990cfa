/**
 * Connects a presentation to the class server, if there is one. The presenter and the projector each have an
 * instance, so either window can advance the class, and the projector also works alone.
 */
import { computed, effect, type ReadonlySignal, signal } from '@preact/signals';
import type { Catalog } from '../agenda/catalog.ts';
import type { Slide } from '../agenda/slides.ts';
import { bookUrl } from '../client/class-api.ts';
import { buildBoard } from '../instructor/board.ts';
import type { Instructor } from '../instructor/instructor.ts';
import { selectContestEntries } from '../protocol/contest-entries.ts';
import type { RoomCounts, SlideProps } from '../slides/slide-props.ts';
import { withMysteries } from './own-mysteries.ts';
import { withRecalledVotes } from './recalled-votes.ts';
import { rememberEdits } from './remember-edits.ts';
import { msLeftInRow, secondsLeft } from './schedule.ts';
import { SharedState } from './shared-state.ts';
import { Slideshow } from './show.ts';
import { describeNextSlide, momentOf } from './slide-info.ts';

export class TeachingSession {
  readonly shared: SharedState;
  readonly show: Slideshow;
  /**
   * The client for the class server. Undefined without the instructor's key, and replaced when the key
   * changes.
   */
  readonly instructor: ReadonlySignal<Instructor | undefined>;
  /** The current time, updated once a second. */
  readonly now = signal(Date.now());

  constructor(catalog: Catalog, instructor: ReadonlySignal<Instructor | undefined>) {
    this.instructor = instructor;
    this.shared = new SharedState(catalog);
    // Compare the instructor's mysteries as JSON, so that the agenda is only parsed again when they change.
    const mysteriesJson = signal('[]');
    effect(() => {
      const mysteries = instructor.value?.state.value?.plan.own;
      // Keep the last list while the server restarts.
      if (mysteries) mysteriesJson.value = JSON.stringify(mysteries.map(({ task }) => task));
    });
    this.show = new Slideshow(
      computed(() => withMysteries(catalog, JSON.parse(mysteriesJson.value))),
      this.shared,
      (slide) =>
        slide.kind === 'podium' && this.connectedInstructor?.finalPlaces?.includes(slide.place) === false,
    );
    setInterval(() => (this.now.value = Date.now()), 1000);
    const updateJson = computed(() => {
      const { browserId, movedAt } = this.show.state;
      return JSON.stringify({ moment: momentOf(this.show), browserId, movedAt });
    });
    effect(() => instructor.value?.moveTo(JSON.parse(updateJson.value)));
    effect(() => {
      if (instructor.value) instructor.value.preferredAddress.value = this.show.state.joinAddress;
    });
    effect(() => this.#showRound());
    rememberEdits(this.shared);
  }

  /** The client for the class server, but only if the server has accepted the key. */
  get connectedInstructor(): Instructor | undefined {
    const instructor = this.instructor.value;
    return instructor?.state.value && instructor;
  }

  /** Whether Next has to wait, because it would reveal a place before all of the finale's plugins have run. */
  get isWaitingForFinale(): boolean {
    const { show, connectedInstructor: instructor } = this;
    if (show.state.overlay || show.state.isBlank || show.neighbor(1)?.kind !== 'podium') return false;
    // After an error, the results may never come, and the slides must keep working.
    if (!instructor || instructor.error.value || instructor.ranking.error.value) return false;
    return instructor.finalPlaces === undefined;
  }

  /**
   * Goes to the next slide, and runs the plugins if it's a ranking. Reaching that slide in any other way
   * (Back, a click on a row) doesn't run them.
   */
  next(): void {
    if (this.isWaitingForFinale) return;
    const slide = this.show.move(1);
    if (slide?.kind === 'ranking') void this.connectedInstructor?.rank(slide.isFinale);
  }

  /** The label of the Next button. Undefined on the last slide. */
  get nextLabel(): string | undefined {
    const { show } = this;
    if (show.state.isBlank) return 'Show the slide again';
    if (show.state.overlay) return show.answerPage(1) ? 'The answer’s next page' : 'Back to the slide';
    if (this.isWaitingForFinale) return 'The winners, once every plugin has run';
    const slide = show.neighbor(1);
    return slide && (this.#describeRankingAction(slide) ?? describeNextSlide(show.agenda, slide));
  }

  slideProps(isPreview: boolean): SlideProps {
    const { catalog, agenda, row, slide, state, hintsShown } = this.show;
    const questions = this.connectedInstructor?.state.value?.plan.customVotes ?? [];
    const kinds = agenda.rows.map(({ kind }) => kind);
    return {
      catalog: catalog.value,
      agendaTitle: agenda.title,
      title: row.title,
      slide:
        slide.kind === 'markdown'
          ? { ...slide, markdown: withRecalledVotes(slide.markdown, questions) }
          : slide,
      overlay: state.overlay,
      joinLine: state.joinLine,
      // Only tasks and breaks show a time, so the others aren't drawn again every second.
      secondsLeft: slide.kind === 'task' ? secondsLeft(state, row, this.now.value) : 0,
      breakEndsAt: 'isBreak' in row ? this.now.value + msLeftInRow(state, row, this.now.value) : undefined,
      hintsShown,
      room: this.connectedInstructor && buildRoomCounts(this.connectedInstructor, kinds.includes('finale')),
      isPreview,
      endsBeforeSteps: kinds.includes('chapter') && !kinds.includes('step'),
      onMoveInRow: (part) => this.show.goTo({ row: slide.row, part }),
    };
  }

  #describeRankingAction(slide: Slide): string | undefined {
    if (slide.kind !== 'ranking' || !this.connectedInstructor) return undefined;
    if (!slide.isFinale) return 'Run a practice ranking';
    return this.connectedInstructor.ranking.hasFinale ? undefined : 'Run the finale';
  }

  /** Selects the practice or the finale ranking to match the slide, unless a ranking is running. */
  #showRound(): void {
    const [{ slide }, ranking] = [this.show, this.connectedInstructor?.ranking];
    if (!ranking || ranking.running.value || this.show.state.overlay?.kind === 'ranking') return;
    if (slide.kind === 'ranking') ranking.shown.value = slide.isFinale ? 'finale' : 'practice';
    else if (slide.kind === 'podium' || (slide.kind === 'end' && ranking.hasFinale))
      ranking.shown.value = 'finale';
  }
}

/**
 * Collects the class's data that the slides show.
 * @param hasFinale whether the agenda has a finale. If not, the last slide mustn't name an earlier winner.
 */
function buildRoomCounts(instructor: Instructor, hasFinale: boolean): RoomCounts {
  const { participants = [], submissions = [] } = instructor.state.value ?? {};
  const { people = [], votes = [], moment } = instructor.room ?? {};
  const [rows, { round, running }] = [instructor.contestRows, instructor.ranking];
  const best = hasFinale && round?.isFinale && !running.value ? rows.filter(({ place }) => place === 1) : [];
  return {
    // Fall back to the book's own URL, because with `--host 127.0.0.1` the server reports no network address.
    address: instructor.address.value || bookUrl(''),
    joined: participants.length,
    done: people.filter(({ activity }) => activity === 'done').length,
    votes,
    isVoteClosed: moment?.kind === 'question' && !moment.isOpen,
    plugins: selectContestEntries(submissions).length,
    board: buildBoard(rows, round),
    winners: best.flatMap(({ submission }) => submission?.name ?? []),
  };
}
