/**
 * The state of the page that plays mysteries. Opens the mystery in the URL, and shuts down the previous one.
 */
import { type Signal, signal } from '@preact/signals';
import type { PageStore } from '../../../browser/state/run/page-store.ts';
import { LinkError } from '../../../browser/widgets/permalink/packing.ts';
import type { MysteryAddress } from './address.ts';
import { Game } from './game.ts';
import { type MysteryCatalog, openMystery } from './open-mystery.ts';

export class MysteryPlayer {
  readonly address: Signal<MysteryAddress | undefined> = signal();
  readonly game: Signal<Game | undefined> = signal();
  /** Why the mystery couldn't be opened. */
  readonly error: Signal<string | undefined> = signal();
  /** The number of calls to `open`. A call uses it to notice that a newer one has started. */
  visits = 0;
  readonly #store: PageStore;
  readonly #catalog: MysteryCatalog;
  /** The IDs of the mysteries that the instructor has hidden. */
  #hidden: readonly string[] = [];

  constructor(store: PageStore, catalog: MysteryCatalog) {
    this.#store = store;
    this.#catalog = catalog;
  }

  async open(address: MysteryAddress): Promise<void> {
    const visit = ++this.visits;
    this.address.value = address;
    this.game.value?.leave();
    try {
      if (this.#hidden.includes(address.name))
        throw new LinkError('Your instructor hasn’t chosen this mystery for the class.');
      const opened = await openMystery(address.name, this.#catalog);
      if (visit !== this.visits) return;
      const game = new Game(this.#store, opened, address.seed);
      this.error.value = undefined;
      this.game.value = game;
      // Only the book's own mysteries start automatically. Someone else's commands wait for a click.
      if (opened.origin !== 'book') return;
      if (game.state.value.attempt.commands) await game.start();
      else game.prepare();
    } catch (error) {
      if (visit !== this.visits) return;
      this.game.value = undefined;
      this.error.value =
        error instanceof LinkError
          ? error.message
          : 'Couldn’t open the mystery. Check your connection and try again.';
    }
  }

  /** Sets which mysteries the instructor has hidden, and reopens the current one if that affects it. */
  setHidden(ids: readonly string[]): void {
    const address = this.address.peek();
    const hasChanged = address && ids.includes(address.name) !== this.#hidden.includes(address.name);
    this.#hidden = ids;
    if (hasChanged) void this.open(address);
  }
}
