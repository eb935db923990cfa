/** Passes a manifest to the rehearsal page. It may contain Secrets, so it's only stored in sessionStorage. */
const KEY = 'one-pod.rehearsal';

/** The URL fragment that tells the rehearsal page that the reader's manifest couldn't be passed along. */
export const WITHOUT_MANIFEST = '#without-your-manifest';

export function saveRehearsalManifest(manifest: string | undefined): void {
  try {
    sessionStorage.removeItem(KEY);
    if (manifest !== undefined) sessionStorage.setItem(KEY, manifest);
  } catch {
    // Storage is full or forbidden, so the rehearsal opens with an example.
  }
}

export function loadRehearsalManifest(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined;
  }
}
