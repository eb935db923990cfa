/**
 * Syncs a presentation's state between the presenter's and the projector's windows, and saves it for reloads.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import { SHOW_ITEM } from '../../browser/state/saved-work/agendas.ts';
import type { Catalog } from '../agenda/catalog.ts';
import { loadShowState, saveShowState } from './saved-state.ts';
import type { ShowState } from './show-state.ts';

const PING_INTERVAL_MS = 3_000;

type Message = { readonly state: ShowState } | { readonly projector: 'asked' | 'open' | 'closed' };

export class SharedState {
  readonly #state;
  readonly #hasProjector = signal(false);
  readonly #channel = new BroadcastChannel(SHOW_ITEM);
  #hasAnswered = false;
  readonly hasProjector: ReadonlySignal<boolean> = this.#hasProjector;

  constructor(catalog: Catalog) {
    this.#state = signal(loadShowState(catalog));
    // Save at once, so that this browser's other windows get the same `browserId`.
    saveShowState(this.#state.peek());
    this.#channel.addEventListener('message', ({ data }: MessageEvent<Message>) => {
      if ('state' in data) this.#receive(data.state);
      else if (data.projector !== 'asked')
        this.#hasProjector.value = this.#hasAnswered = data.projector === 'open';
    });
  }

  get value(): ShowState {
    return this.#state.value;
  }

  change(update: (state: ShowState) => ShowState): void {
    this.setAndSave(update(this.#state.peek()));
    this.#send({ state: this.#state.peek() });
  }

  /** Tells the presenter that this window is the projector. */
  announceProjector(): void {
    this.#send({ projector: 'open' });
    addEventListener('pagehide', () => this.#send({ projector: 'closed' }));
    this.#channel.addEventListener('message', ({ data }: MessageEvent<Message>) => {
      if ('projector' in data && data.projector === 'asked') this.#send({ projector: 'open' });
    });
  }

  /**
   * Pings the projector's window regularly to update `hasProjector`, since a crashed window doesn't send
   * `closed`.
   */
  watchProjector(): void {
    this.#hasProjector.value = this.#hasAnswered;
    this.#hasAnswered = false;
    this.#send({ projector: 'asked' });
    setTimeout(() => this.watchProjector(), PING_INTERVAL_MS);
  }

  #receive(state: ShowState): void {
    // Ignore a message that crossed with a newer move in this window.
    if (state.movedAt >= this.#state.peek().movedAt) this.setAndSave(state);
  }

  /** Changes the state in this window only. */
  setAndSave(state: ShowState): void {
    this.#state.value = state;
    saveShowState(state);
  }

  #send(message: Message): void {
    this.#channel.postMessage(message);
  }
}
