/**
 * `<one-pod-close-up>`: a step's picture. The build draws the book's run into it. Once someone is reading, this element
 * loads the code that brings the picture to life.
 */
import { whileReading } from '../../base/dom/first-interaction.ts';
import type { ClusterSource } from '../../state/run/page-store.ts';
import { storeOf } from '../../state/run/store-of.ts';
import type { Cell } from '../cell/cell.ts';
import type { CellElement } from '../cell/cell-element.tsx';
import { bookRequest } from './book-request.ts';

export class CloseUpElement extends HTMLElement {
  /** Undefined until the picture's code has loaded. */
  #clusters: Required<ClusterSource> | undefined;

  connectedCallback(): void {
    storeOf(this).startWith({
      firstRun: async () => this.#clusters?.firstRun() ?? bookRequest((await this.#cell()).source),
      isLeftBehind: (run) => this.#clusters?.isLeftBehind(run) ?? false,
    });
    this.#start().catch((error) => {
      console.warn(error);
      this.dataset['failed'] = '';
    });
  }

  /** The picture's program. */
  async #cell(): Promise<Cell> {
    await customElements.whenDefined('one-pod-cell');
    return (document.getElementById(this.dataset['program'] ?? '') as CellElement).cell;
  }

  async #start(): Promise<void> {
    await whileReading();
    const { connectCloseUp } = await import('./connect-close-up.tsx');
    this.#clusters = await connectCloseUp(this, await this.#cell());
    this.dataset['ready'] = '';
  }
}
