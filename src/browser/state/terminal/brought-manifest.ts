/** A manifest that a reader brings from the story, with its cluster. It may have Secrets, so only the tab keeps it. */
import type { Fit } from '../../../explain/manifest/fit.ts';
import { browserStorage } from '../../base/dom/browser-storage.ts';
import { sessionShelf } from '../run/left-cluster.ts';
import { keptFiles } from './page-files.ts';

const KEY = 'one-pod.playground.brought';
const HASH = '#your-manifest';

export interface Brought extends Pick<Fit, 'options' | 'objects'> {
  /** Its file in the terminal. No file that the reader has saved has this name. */
  readonly name: string;
  readonly text: string;
}

/** Makes a link to the Playground open this manifest on a new cluster. */
export function bring(link: HTMLAnchorElement, manifest: Omit<Brought, 'name'>): void {
  const kept = keptFiles(browserStorage());
  let name = 'your.yaml';
  for (let count = 2; name in kept; count++) name = `your-${count}.yaml`;
  link.hash = HASH;
  try {
    sessionStorage.removeItem(KEY);
    sessionStorage.setItem(KEY, JSON.stringify({ ...manifest, name }));
    sessionShelf(link.pathname).write(undefined);
  } catch {
    // The Playground says that the manifest is missing.
  }
}

/** Undefined if the reader didn't come by such a link, and null if the browser hasn't kept the manifest. */
export function broughtManifest(): Brought | null | undefined {
  if (location.hash !== HASH) return undefined;
  try {
    return JSON.parse(sessionStorage.getItem(KEY) ?? 'null');
  } catch {
    return null;
  }
}
