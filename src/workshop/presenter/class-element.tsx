/** `<one-pod-class>`: the instructor's presenter and results, or the ranking alone for a projector. */

import { render } from 'preact';
import { whileOpening } from '../../browser/base/dom/opening.ts';
import { BOARD_HASH, type Board, boardOf, receiveBoard, sendBoard } from '../instructor/board.ts';
import { BoardView } from '../instructor/board-view.tsx';
import { followKey } from '../instructor/follow-key.ts';
import { fetchCatalog, NO_CATALOG } from './fetch-catalog.ts';
import { showPresenter } from './presenter.tsx';
import { Teaching } from './teaching.tsx';

export class ClassElement extends HTMLElement {
  connectedCallback(): void {
    if (location.hash === BOARD_HASH) this.#showBoard();
    else void whileOpening(this.#showClass());
  }

  async #showClass(): Promise<void> {
    addEventListener('hashchange', () => location.hash === BOARD_HASH && location.reload());
    const instructor = followKey(this.dataset);
    sendBoard(() => {
      const current = instructor.value;
      return current?.state.value && boardOf(current.contestRows, current.ranking.round);
    });
    const catalog = await fetchCatalog(this);
    if (catalog) await showPresenter(this, new Teaching(catalog, instructor));
    else this.append(NO_CATALOG);
  }

  #showBoard(): void {
    addEventListener('hashchange', () => location.reload());
    const show = (board?: Board): void => render(<BoardView board={board} />, this);
    this.replaceChildren();
    show();
    receiveBoard(show);
  }
}
