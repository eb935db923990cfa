/**
 * `<one-pod-column>`: the map's place on a page. On a step, "Full map" opens it over the close-up. On a page without a
 * close-up, it's always open. The player only exists while the map is open.
 */
import { BOOK_RUN_TIMEOUT_MS } from '../../../runtime/protocol.ts';
import { whileReading } from '../../base/dom/first-interaction.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { storeOf } from '../../state/run/store-of.ts';
import type { Opening } from '../../widgets/player/playback.ts';

export class ColumnElement extends HTMLElement {
  #removePlayer: (() => void) | undefined;
  #opener: HTMLElement | null = null;

  connectedCallback(): void {
    const store = storeOf(this);
    const { opensWith } = this.dataset;
    if (opensWith === 'close-up') return this.#coverCloseUp(store);
    store.isMapOpen.value = true;
    const hasRun = new Promise((resolve) => store.latest.subscribe((run) => run && resolve(run)));
    void Promise.race([whileReading(), hasRun]).then(() => this.#show(store));
    if (opensWith !== 'headline') return;
    store.startWith({
      async firstRun() {
        const { text, types } = await import('virtual:headline');
        store.runtimes.rememberTypes(text, types);
        const program = { files: { 'headline.ts': text }, entry: 'headline.ts' };
        return { program, trigger: 'page', title: 'the run from the text', timeoutMs: BOOK_RUN_TIMEOUT_MS };
      },
    });
  }

  #coverCloseUp(store: PageStore): void {
    const close = (): void => {
      store.isMapOpen.value = false;
      // The close-up shows the end of the reader's run, so commands go there again.
      store.moment.value = undefined;
      store.side.value = 'yours';
      // On a phone, the menu is behind the picture's one button.
      const buttons = document.querySelectorAll<HTMLElement>('.close-up-menu > button, .open-picture');
      (this.#opener ?? [...buttons].find(({ offsetWidth }) => offsetWidth))?.focus({ preventScroll: true });
      this.#opener = null;
    };
    this.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || event.defaultPrevented) return;
      // Escape only closes the map. Without this, it would also leave the projector.
      event.preventDefault();
      close();
    });
    for (const button of document.querySelectorAll<HTMLButtonElement>('button[data-opens-map]')) {
      button.disabled = false;
      button.addEventListener('click', () => {
        this.#opener = button;
        if (store.isMapOpen.value) close();
        else store.isMapOpen.value = true;
      });
    }
    store.isMapOpen.subscribe((isOpen) => {
      this.hidden = !isOpen;
      document.querySelector('one-pod-close-up')?.toggleAttribute('inert', isOpen);
      this.#removePlayer?.();
      this.#removePlayer = undefined;
      if (!isOpen) return;
      this.focus({ preventScroll: true });
      void this.#show(store, close);
    });
    if (location.hash === '#run-map') void whileReading().then(() => (store.isMapOpen.value = true));
  }

  async #show(store: PageStore, onClose?: () => void): Promise<void> {
    const place = this.querySelector('.player-place') as HTMLElement;
    const root = new URL(this.dataset['rootUrl'] ?? '', document.baseURI).href;
    if (onClose && !store.run.peek()) void store.open();
    try {
      const [{ showPlayer }, Picture, opening] = await Promise.all([
        import('../../widgets/player/show-player.tsx'),
        document.querySelector('one-pod-playground')
          ? import('../../widgets/player/run-fleet.tsx').then(({ RunFleet }) => RunFleet)
          : import('../../widgets/player/run-world.tsx').then(({ WholeWorld }) => WholeWorld),
        store.run.peek() ? undefined : this.#opening(root),
      ]);
      const step = Number(this.dataset['opensAtStep']);
      if (store.isMapOpen.peek())
        this.#removePlayer ??= showPlayer(place, store, opening, { root, step, Picture, onClose });
    } catch (error) {
      console.warn(error);
      place.textContent = "Couldn't load the map. Check your connection and reload.";
    }
  }

  /** The headline run for a chapter, its empty cluster for a step, or the end of the Playground's first run. */
  async #opening(root: string): Promise<Opening> {
    const { position } = this.dataset;
    const fetched = async (name: string) => (await fetch(`${root}traces/${name}.json`)).json();
    if (this.dataset['opensWith'] === 'sample') {
      const run = await fetched('playground');
      return { ...run, position: run.events.length };
    }
    const [{ untraced }, events] = await Promise.all([
      fetched('headline-beginning'),
      position ? fetched('headline') : [],
    ]);
    return { events, untraced, position: Number(position ?? 0) };
  }
}
