/** The moment that a chapter's picture and log show. A new file or command plays, and an edit shows its end. */
import { batch, computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterLog } from '../../../compact/chapters/chapter-log.ts';
import { momentAfter, rowsOf } from '../../../explain/chapters/cluster-at.ts';
import { browserDisplay, type Clock, createClock } from '../../pictures/clock/clock.ts';
import { rowDurationMs } from '../../pictures/world/chapter/timing.ts';

export class ChapterPlayback {
  readonly clock: Clock = createClock([]);
  /** The moment of the log's entry that the reader has selected. */
  readonly selected = signal<number | undefined>(undefined);
  /** The moment of the entry that's selected or playing. Undefined at the end of the run. */
  readonly current: ReadonlySignal<number | undefined> = computed(() =>
    this.clock.isPlaying.value ? Math.ceil(this.clock.time.value) : this.selected.value,
  );
  #playsNewCommands = false;

  constructor(log: ReadonlySignal<ChapterLog>) {
    let commandCount = 0;
    log.subscribe((now) => {
      const stops = rowsOf(now).map((row) => ({ name: row.words, seconds: rowDurationMs(row) / 1000 }));
      this.selected.value = undefined;
      this.clock.load([{ name: 'Start' }, ...stops]);
      if (this.#playsNewCommands && now.commands.length > commandCount) {
        this.#playsNewCommands = false;
        this.autoplay(momentAfter(now, commandCount));
      }
      commandCount = now.commands.length;
    });
  }

  /** Plays the commands that the next log adds. */
  expectCommands(): void {
    this.#playsNewCommands = true;
  }

  /** Plays from a moment, unless the reader prefers reduced motion. */
  autoplay(from: number): void {
    if (!browserDisplay.prefersReducedMotion() && from < this.clock.end.peek()) this.play(from);
  }

  play(from = 0): void {
    batch(() => {
      this.selected.value = undefined;
      this.clock.seek(from);
      this.clock.play();
    });
  }

  /** Pauses at an entry's moment, or without one, at the end. */
  select(moment?: number): void {
    batch(() => {
      this.selected.value = moment;
      this.clock.seek(moment ?? Number.POSITIVE_INFINITY);
    });
  }
}
