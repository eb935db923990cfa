/** Changes where programs run: from a card's menu, or from a link that asks for a WebContainer. */
import { type RuntimeChoice, runtimeItem } from '../../../state/run/chosen-runtime.ts';
import { forgetFailure } from '../../../state/run/container-failure.ts';
import type { PageStore } from '../../../state/run/page-store.ts';

/** Switches the page's runtime and saves the choice. A WebContainer only boots on the next edit or run. */
export function chooseRuntime(store: PageStore, kind: RuntimeChoice): void {
  rememberRuntime(kind);
  store.end();
  store.runtimes.failure.value = undefined;
  store.runtimes.choose(kind);
}

/** Saves the runtime choice for later page loads. Choosing WebContainer also clears any saved failure. */
export function rememberRuntime(kind: RuntimeChoice): void {
  if (kind === 'webcontainer') forgetFailure();
  runtimeItem.write(kind);
}
