/**
 * Passes a manifest and its cluster setup from the story to the Playground. It may contain Secrets, so it's
 * only stored in sessionStorage.
 */
import type { Fit } from '../../../explain/manifest/fit.ts';
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { sessionShelf } from '../run/left-cluster.ts';
import { keptFiles } from './page-files.ts';

const KEY = 'one-pod.playground.brought';
const HASH = '#your-manifest';

export interface Brought extends Pick<Fit, 'options' | 'objects'> {
  /** The manifest's file name in the terminal, chosen not to clash with the reader's saved files. */
  readonly name: string;
  readonly text: string;
}

/** Makes a link to the Playground open this manifest on a new cluster. */
export function bring(link: HTMLAnchorElement, manifest: Omit<Brought, 'name'>): void {
  const existingFiles = keptFiles(browserStorage());
  let name = 'your.yaml';
  for (let count = 2; name in existingFiles; count++) name = `your-${count}.yaml`;
  link.hash = HASH;
  try {
    sessionStorage.removeItem(KEY);
    sessionStorage.setItem(KEY, JSON.stringify({ ...manifest, name }));
    sessionShelf(link.pathname).write(undefined);
  } catch {
    // Storage is full or blocked. The Playground will say that the manifest is missing.
  }
}

/**
 * Loads the manifest. Returns undefined if the page wasn't opened by a link from `attachManifestToLink`, and
 * null if the manifest wasn't stored.
 */
export function broughtManifest(): Brought | null | undefined {
  if (location.hash !== HASH) return undefined;
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
  } catch {
    return null;
  }
}
