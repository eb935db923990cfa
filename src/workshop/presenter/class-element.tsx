/** `<one-pod-class>`: the instructor's presenter and results, or the ranking alone for a projector. */

import { render } from 'preact';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { reloadIfSafe } from '../../browser/base/dom/unsaved-edits.ts';
import { BOARD_HASH, broadcastBoard, buildBoard } from '../instructor/board.ts';
import { ReceivedBoard } from '../instructor/board-view.tsx';
import { connectInstructor } from '../instructor/connect-instructor.ts';
import { fetchCatalog } from './fetch-catalog.ts';
import { showPresenter } from './presenter.tsx';
import { TeachingSession } from './teaching.tsx';

export class ClassElement extends HTMLElement {
  connectedCallback(): void {
    if (location.hash === BOARD_HASH) this.#showBoard();
    else void whileOpening(this.#showClass());
  }

  async #showClass(): Promise<void> {
    addEventListener('hashchange', () => location.hash === BOARD_HASH && reloadIfSafe());
    const instructor = connectInstructor(this.dataset);
    broadcastBoard(() => {
      const current = instructor.value;
      return current?.state.value && buildBoard(current.contestRows, current.ranking.round);
    });
    await showPresenter(this, new TeachingSession(await fetchCatalog(this), instructor));
  }

  #showBoard(): void {
    addEventListener('hashchange', reloadIfSafe);
    this.replaceChildren();
    render(<ReceivedBoard />, this);
  }
}
