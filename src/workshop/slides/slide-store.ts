import { PageStore } from '../../browser/state/run/page-store.ts';
import { runtimeFolder } from '../../browser/state/run/runtime-folder.ts';
import { Runtimes } from '../../browser/state/run/runtimes.ts';
import { createAssetLoader } from '../../runtime/assets.ts';

let runtimes: Runtimes | undefined;

/** Creates a store for one slide's runs. All slides share one sandbox. */
export const createSlideStore = (): PageStore =>
  new PageStore((runtimes ??= new Runtimes(createAssetLoader(runtimeFolder))));
