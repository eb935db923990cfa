/** Changes where programs run: from a card's menu, or from a link that asks for a WebContainer. */
import type { CellRuntime } from '../../../../runtime/protocol.ts';
import { RUNTIME_KEY } from '../../../state/run/chosen-runtime.ts';
import type { PageStore } from '../../../state/run/page-store.ts';

/** A WebContainer boots with the next run (node-runtime.tsx). */
export function chooseRuntime(store: PageStore, kind: CellRuntime['kind']): void {
  rememberRuntime(kind);
  store.end();
  store.runtimes.choose(kind);
}

/** For the next pages. Undefined goes back to the site's default. */
export function rememberRuntime(kind: CellRuntime['kind'] | undefined): void {
  try {
    if (kind) localStorage.setItem(RUNTIME_KEY, kind);
    else localStorage.removeItem(RUNTIME_KEY);
  } catch {
    // Without storage, the choice only holds for this page.
  }
}
