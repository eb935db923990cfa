/**
 * Passes a manifest and its cluster setup from the story to the Playground. It may contain Secrets, so it's
 * only stored in sessionStorage.
 */
import type { ClusterFit } from '../../../explain/manifest/fit.ts';
import { browserStorage, readJson, storedItem } from '../../base/dom/browser-storage.ts';
import { createClusterStorage } from '../run/saved-cluster.ts';
import { loadTerminalFiles } from './page-files.ts';

const manifestItem = storedItem('sessionStorage', 'one-pod.playground.brought');
const HASH = '#your-manifest';

export interface PlaygroundManifest extends Pick<ClusterFit, 'options' | 'objects'> {
  /** The manifest's file name in the terminal, chosen not to clash with the reader's saved files. */
  readonly name: string;
  readonly text: string;
}

/** Makes a link to the Playground open this manifest on a new cluster. */
export function attachManifestToLink(
  link: HTMLAnchorElement,
  manifest: Omit<PlaygroundManifest, 'name'>,
): void {
  const existingFiles = loadTerminalFiles(browserStorage());
  let name = 'your.yaml';
  for (let count = 2; name in existingFiles; count++) name = `your-${count}.yaml`;
  link.hash = HASH;
  if (manifestItem.write(JSON.stringify({ ...manifest, name })))
    createClusterStorage(link.pathname).write(undefined);
  // Remove any older manifest, so that the Playground says that this one is missing.
  else manifestItem.write(undefined);
}

/**
 * Loads the manifest. Returns undefined if the page wasn't opened by a link from `attachManifestToLink`, and
 * null if the manifest wasn't stored.
 */
export function loadPlaygroundManifest(): PlaygroundManifest | null | undefined {
  if (location.hash !== HASH) return undefined;
  return readJson<PlaygroundManifest>(manifestItem) ?? null;
}
