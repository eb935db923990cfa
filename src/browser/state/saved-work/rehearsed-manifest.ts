/** Passes a manifest to the rehearsal page. It may contain Secrets, so it's only stored in sessionStorage. */
import { storedItem, writeOrRemove } from '../../base/dom/browser-storage.ts';

const manifestItem = storedItem('sessionStorage', 'one-pod.rehearsal');

/** The URL fragment that tells the rehearsal page that the reader's manifest couldn't be passed along. */
export const WITHOUT_MANIFEST = '#without-your-manifest';

export const saveRehearsalManifest = (manifest: string | undefined): void =>
  writeOrRemove(manifestItem, manifest);

export const loadRehearsalManifest = (): string | undefined => manifestItem.read() ?? undefined;
