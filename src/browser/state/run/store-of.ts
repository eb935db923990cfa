/** How an element gets its page's store. Everything below the element gets the store as an argument or a prop. */
import { createAssetLoader } from '../../../runtime/assets.ts';
import { chosenRuntime, savedRuntime } from './chosen-runtime.ts';
import { restoreFailure } from './container-failure.ts';
import { PageStore } from './page-store.ts';
import { runtimeFolder } from './runtime-folder.ts';
import { Runtimes } from './runtimes.ts';
import { createClusterStorage } from './saved-cluster.ts';

declare global {
  interface Document {
    store?: PageStore;
  }
}

/** The document holds the store, and creates it when the first element asks. */
export function storeOf({ ownerDocument: page }: Element): PageStore {
  page.store ??= new PageStore(chosenRuntimes(), createClusterStorage(page.location.pathname));
  return page.store;
}

function chosenRuntimes(): Runtimes {
  // Restore the failure first, because the choice of runtime depends on it.
  const failure = restoreFailure();
  const runtimes = new Runtimes(createAssetLoader(runtimeFolder), chosenRuntime());
  runtimes.hasChosenNode.value = savedRuntime() === 'webcontainer';
  if (savedRuntime() !== 'sandbox') runtimes.failure.value = failure;
  return runtimes;
}
