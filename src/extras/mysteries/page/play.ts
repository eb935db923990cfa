/** The page where mysteries are played: opens the one that the address names, and leaves the one before. */
import { type Signal, signal } from '@preact/signals';
import type { PageStore } from '../../../browser/state/run/page-store.ts';
import { LinkError } from '../../../browser/widgets/permalink/packing.ts';
import type { Address } from './address.ts';
import { Game } from './game.ts';
import { openMystery, type Shelf } from './open-mystery.ts';

export class Play {
  readonly address: Signal<Address | undefined> = signal();
  readonly game: Signal<Game | undefined> = signal();
  /** Why the mystery couldn't be opened. */
  readonly trouble: Signal<string | undefined> = signal();
  /** How many addresses this page has opened. */
  visits = 0;
  readonly #store: PageStore;
  readonly #shelf: Shelf;
  /** The IDs that the instructor has left out. */
  #hidden: readonly string[] = [];

  constructor(store: PageStore, shelf: Shelf) {
    this.#store = store;
    this.#shelf = shelf;
  }

  async open(address: Address): Promise<void> {
    const visit = ++this.visits;
    this.address.value = address;
    this.game.value?.leave();
    try {
      if (this.#hidden.includes(address.name))
        throw new LinkError('Your instructor hasn’t chosen this mystery for the class.');
      const opened = await openMystery(address.name, this.#shelf);
      if (visit !== this.visits) return;
      const game = new Game(this.#store, opened, address.seed);
      this.trouble.value = undefined;
      this.game.value = game;
      // Someone else's commands wait for a click.
      if (opened.origin !== 'book') return;
      if (game.state.value.attempt.commands) await game.start();
      else game.prepare();
    } catch (error) {
      if (visit !== this.visits) return;
      this.game.value = undefined;
      this.trouble.value =
        error instanceof LinkError
          ? error.message
          : 'Couldn’t load the mystery. Check your connection and reload.';
    }
  }

  /** The instructor has changed which mysteries the class sees. */
  hide(ids: readonly string[]): void {
    const address = this.address.peek();
    const hasChanged = address && ids.includes(address.name) !== this.#hidden.includes(address.name);
    this.#hidden = ids;
    if (hasChanged) void this.open(address);
  }
}
