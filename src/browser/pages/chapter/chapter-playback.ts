/**
 * The moment that a chapter's picture, log and slider share. A passage plays its own events, a new command
 * plays to its end, and an edit shows its result at once.
 */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { momentAfter, rowsOf } from '../../../explain/chapters/cluster-at.ts';
import type { MomentRange } from '../../../explain/chapters/stops.ts';
import { browserDisplay, type Clock, createClock, type Stop } from '../../pictures/clock/clock.ts';
import { rowDurationMs } from '../../pictures/world/chapter/timing.ts';
import type { ShownRun } from './chapter-runs.ts';

/** The most time that a passage's events take. */
const PASSAGE_SECONDS = 3;
/** The same for a guess that the reader has asked to see. */
const GUESS_SECONDS = 8;
/** How long the ending's trip rests at each event, so that its lines can be read. */
const TRIP_REST_SECONDS = 1.6;

export class ChapterPlayback {
  readonly clock: Clock = createClock([]);
  /** The moment of the log's entry that the reader has selected. */
  readonly selected = signal<number | undefined>(undefined);
  /** Whether the text chose the moment, and the reader hasn't moved it since. */
  readonly isLed = signal(false);
  /** The moment of the entry in the picture. Undefined at the clock's last stop, which shows the run's result. */
  readonly current: ReadonlySignal<number | undefined> = computed(() => {
    const moment = Math.ceil(this.clock.time.value);
    return moment < this.clock.end.value ? moment : undefined;
  });
  readonly #shown: ReadonlySignal<ShownRun>;
  /** Set once the reader has sent commands: the number of commands before theirs. */
  #commandsBefore: number | undefined;
  #playsGuess = false;

  constructor(shown: ReadonlySignal<ShownRun>) {
    this.#shown = shown;
    // A run's notes can arrive later, in a second log with the same rows. That mustn't restart the picture.
    const key = computed(() => {
      const { kind, log, range } = shown.value;
      return JSON.stringify([kind, range, log.commands.map(({ rows }) => rows.map(({ words }) => words))]);
    });
    key.subscribe(() => batch(() => this.#load(shown.peek())));
  }

  #load({ kind, log, range, isStarting }: ShownRun): void {
    this.selected.value = undefined;
    this.isLed.value = range !== undefined;
    this.clock.load(listStops(log, kind === 'trip' ? TRIP_REST_SECONDS : 0));
    if (isStarting) return;
    if (range) this.playRange(range, kind === 'guess' && this.#playsGuess ? GUESS_SECONDS : PASSAGE_SECONDS);
    else if (this.#commandsBefore !== undefined && log.commands.length > this.#commandsBefore) {
      this.#autoplay(momentAfter(log, this.#commandsBefore));
      this.#commandsBefore = undefined;
    }
    this.#playsGuess = false;
  }

  /** Plays the commands after the first `count`, once a log has them. */
  expectCommands(count: number): void {
    this.#commandsBefore = count;
  }

  /** Plays the guess, once it has run. A guess that the reader only scrolls to is quicker. */
  playGuess(): void {
    this.#playsGuess = true;
    batch(() => this.#load(this.#shown.peek()));
  }

  playRange({ from, to }: MomentRange, longestSeconds?: number): void {
    batch(() => {
      this.clock.seek(from);
      this.clock.goTo(to, longestSeconds);
    });
  }

  /** Plays from a moment, unless the reader prefers reduced motion. */
  #autoplay(from: number): void {
    if (!browserDisplay.prefersReducedMotion() && from < this.clock.end.peek() - 1) this.play(from);
  }

  play(from = 0): void {
    batch(() => {
      this.selected.value = undefined;
      this.clock.seek(from);
      this.clock.play();
    });
  }

  /** Hands the clock to the slider and its button. */
  release(): void {
    batch(() => {
      this.selected.value = undefined;
      this.isLed.value = false;
    });
  }

  /** Pauses at an entry's moment. Without one, returns to the text's moment, or to the end. */
  select(moment?: number): void {
    const { range } = this.#shown.peek();
    batch(() => {
      this.selected.value = moment;
      this.isLed.value = moment === undefined && range !== undefined;
      this.clock.seek(moment ?? range?.to ?? Number.POSITIVE_INFINITY);
    });
  }
}

const listStops = (log: ChapterLog, restSeconds: number): Stop[] => [
  { name: '' },
  ...rowsOf(log).map((row) => ({ name: '', seconds: rowDurationMs(row) / 1000, restSeconds })),
  { name: '', seconds: 0.01 },
];
