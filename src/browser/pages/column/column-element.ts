/**
 * `<one-pod-column>`: holds the cluster map and its player. On a step's page, the "Full map" button opens the
 * map over the close-up. On other pages, it's always open. The player is only mounted while the map is open.
 */

import { fetchJson } from '../../base/dom/fetch-json.ts';
import { waitUntilReading } from '../../base/dom/first-interaction.ts';
import { load } from '../../base/loading/load.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import { APPROVED } from '../../state/run/run.ts';
import { storeOf } from '../../state/run/store-of.ts';
import type { InitialRun } from '../../widgets/player/playback.ts';

export class ColumnElement extends HTMLElement {
  #removePlayer: (() => void) | undefined;
  #opener: HTMLElement | null = null;

  connectedCallback(): void {
    const store = storeOf(this);
    const { opensWith } = this.dataset;
    if (opensWith === 'close-up') return this.#connectAsOverlay(store);
    store.isMapOpen.value = true;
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
    const place = this.querySelector('.player-place') as HTMLElement;
    const root = new URL(this.dataset['rootUrl'] ?? '', document.baseURI).href;
    if (onClose && !store.run.peek()) void store.open();
    if (this.dataset['opensWith'] === 'card')
      return (await load('the map', () => import('../../widgets/player/show-outcome.tsx'))).showOutcome(
        place,
        store,
      );
    const [{ showPlayer }, Picture, opening] = await load('the map', () =>
      Promise.all([
        import('../../widgets/player/show-player.tsx'),
        document.querySelector('one-pod-playground')
          ? import('../../widgets/player/run-fleet.tsx').then(({ RunFleet }) => RunFleet)
          : import('../../widgets/player/run-world.tsx').then(({ WholeWorld }) => WholeWorld),
        store.run.peek() ? undefined : this.#fetchOpening(root),
      ]),
    );
    const step = Number(this.dataset['opensAtStep']);
    if (store.isMapOpen.peek())
      this.#removePlayer ??= showPlayer(place, store, opening, { root, step, Picture, onClose });
  }

  /**
   * Fetches the prebuilt trace that the map shows until there's a run: the headline run on a chapter's page,
   * its empty cluster on a step, or the end of the sample app's run in the Playground.
   */
  async #fetchOpening(root: string): Promise<InitialRun> {
    const { position } = this.dataset;
    const fetchTrace = <Trace = Omit<InitialRun, 'position'>>(name: string): Promise<Trace> =>
      fetchJson(`${root}traces/${name}.json`);
    if (this.dataset['opensWith'] === 'sample') {
      const run = await fetchTrace('playground');
      return { ...run, position: run.events.length };
    }
    const [{ untraced }, events] = await Promise.all([
      fetchTrace('headline-beginning'),
      position ? fetchTrace<InitialRun['events']>('headline') : [],
    ]);
    return { events, untraced, position: Number(position ?? 0) };
  }
}
