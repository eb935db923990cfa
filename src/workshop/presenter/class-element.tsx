/** `<one-pod-class>`: the instructor's presenter and results, or the ranking alone for a projector. */

import { render } from 'preact';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { BOARD_HASH, broadcastBoard, buildBoard } from '../instructor/board.ts';
import { ReceivedBoard } from '../instructor/board-view.tsx';
import { connectInstructor } from '../instructor/connect-instructor.ts';
import { CATALOG_LOAD_ERROR, fetchCatalog } from './fetch-catalog.ts';
import { showPresenter } from './presenter.tsx';
import { TeachingSession } from './teaching.tsx';

export class ClassElement extends HTMLElement {
  connectedCallback(): void {
    if (location.hash === BOARD_HASH) this.#showBoard();
    else void whileOpening(this.#showClass());
  }

  async #showClass(): Promise<void> {
    addEventListener('hashchange', () => location.hash === BOARD_HASH && location.reload());
    const instructor = connectInstructor(this.dataset);
    broadcastBoard(() => {
      const current = instructor.value;
      return current?.state.value && buildBoard(current.contestRows, current.ranking.round);
    });
    const catalog = await fetchCatalog(this);
    if (catalog) await showPresenter(this, new TeachingSession(catalog, instructor));
    else this.append(CATALOG_LOAD_ERROR);
  }

  #showBoard(): void {
    addEventListener('hashchange', () => location.reload());
    this.replaceChildren();
    render(<ReceivedBoard />, this);
  }
}
