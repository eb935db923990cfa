/**
 * `<one-pod-built-ins>`: opens the source of a built-in plugin in a cell. When the cell runs, the reader's
 * version replaces the built-in one.
 */

import type { Program } from '../../../runtime/protocol.ts';
import { fetchJson } from '../../base/dom/fetch-json.ts';
import { loadForAction } from '../../base/loading/load.ts';

export class BuiltInsElement extends HTMLElement {
  connectedCallback(): void {
    const button = this.querySelector('button') as HTMLButtonElement;
    button.disabled = false;
    button.onclick = () => void this.#open(this.querySelector('select')?.value ?? '');
  }

  async #open(name: string): Promise<void> {
    const status = this.querySelector('[aria-live]') as HTMLElement;
    status.textContent = `Loading ${name}…`;
    const url = new URL(`${name}.json`, new URL(this.dataset['url'] ?? '', document.baseURI));
    const loaded = await loadForAction(`the plugin ${name}`, () =>
      Promise.all([import('../../widgets/cell/custom-card.tsx'), fetchJson<Program>(url)]),
    );
    status.textContent = '';
    if (!loaded) return;
    const [{ openCard }, program] = loaded;
    const file = Object.keys(program.files).find((path) => path.startsWith('packages/simulator/src/')) ?? '';
    openCard({
      program,
      opens: file.replace('packages/simulator/src/', ''),
      note: `This is the built-in plugin ${name}. Change it and press Run, and your version replaces it.`,
    });
  }
}
