/** Changes where programs run: from a card's menu, or from a link that asks for a WebContainer. */
import { FAILURE_KEY, RUNTIME_KEY, type RuntimeChoice } from '../../../state/run/chosen-runtime.ts';
import type { PageStore } from '../../../state/run/page-store.ts';

/** A WebContainer boots with the next run (node-runtime.tsx). */
export function chooseRuntime(store: PageStore, kind: RuntimeChoice): void {
  rememberRuntime(kind);
  store.end();
  store.runtimes.choose(kind);
}

/** For the next pages. Choosing WebContainers gives them another chance after a failure. */
export function rememberRuntime(kind: RuntimeChoice): void {
  try {
    if (kind === 'webcontainer') localStorage.removeItem(FAILURE_KEY);
    localStorage.setItem(RUNTIME_KEY, kind);
  } catch {
    // Without storage, the choice only holds for this page.
  }
}

/** The next pages use the sandbox for a day, unless the reader is only offline. */
export function rememberFailure(): void {
  try {
    if (navigator.onLine) localStorage.setItem(FAILURE_KEY, String(Date.now()));
  } catch {
    // Without storage, the next page tries again.
  }
}
