/**
 * `<one-pod-column>`: holds the cluster map and its player. On a step's page, the "Full map" button opens the
 * map over the close-up. On other pages, it's always open. The player is only mounted while the map is open.
 */

import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { load } from '../../base/loading/load.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { APPROVED } from '../../state/run/run.ts';
import { storeOf } from '../../state/run/store-of.ts';

export class ColumnElement extends HTMLElement {
  #removePlayer: (() => void) | undefined;
  #opener: HTMLElement | null = null;

  connectedCallback(): void {
    const store = storeOf(this);
    const { opensWith } = this.dataset;
    if (opensWith === 'close-up') return this.#connectAsOverlay(store);
    store.isMapOpen.value = true;
    // A puzzle draws its card's map itself.
    if (opensWith === 'card') return;
    const hasRun = new Promise((resolve) => store.latest.subscribe((run) => run && resolve(run)));
    void Promise.race([waitUntilReading(), hasRun]).then(() => this.#show(store));
    if (opensWith !== 'headline') return;
    store.setClusterSource({
      async firstRun() {
        const { text } = await load('the terminal', () => import('virtual:headline'));
        const program = { files: { 'headline.ts': text }, entry: 'headline.ts' };
        return { program, purpose: 'page', origin: APPROVED, title: 'the run from the text' };
      },
    });
  }

  #connectAsOverlay(store: PageStore): void {
    const close = (): void => {
      store.isMapOpen.value = false;
      // Point the terminal's commands back at the end of the reader's run, which is what the close-up shows.
      store.moment.value = undefined;
      store.side.value = 'yours';
      // Return focus to the opener, or else to a visible button. Phones show `.open-picture` instead of the
      // menu.
      const buttons = document.querySelectorAll<HTMLElement>('.close-up-menu > button, .open-picture');
      (this.#opener ?? [...buttons].find(({ offsetWidth }) => offsetWidth))?.focus({ preventScroll: true });
      this.#opener = null;
    };
    this.addEventListener('keydown', (event) => {
      if (event.key !== 'Escape' || event.defaultPrevented) return;
      // Mark Escape as handled, so that it closes the map without also leaving projector mode.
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
    if (location.hash === '#run-map') void waitUntilReading().then(() => (store.isMapOpen.value = true));
  }

  async #show(store: PageStore, onClose?: () => void): Promise<void> {
    if (onClose && !store.run.peek()) void store.open();
    const show = await load('the map', async () =>
      (await import('./download-map.ts')).downloadMap(this, store),
    );
    if (store.isMapOpen.peek()) this.#removePlayer ??= show(onClose);
  }
}
