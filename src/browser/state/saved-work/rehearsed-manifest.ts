/** The manifest that the rehearsal opens with. It may have Secrets in it, so it only lasts as long as the tab. */
const KEY = 'one-pod.rehearsal';

/** Ends a link to the rehearsal if the reader's manifest can't come along. */
export const WITHOUT_MANIFEST = '#without-your-manifest';

export function keepForRehearsal(manifest: string | undefined): void {
  try {
    sessionStorage.removeItem(KEY);
    if (manifest !== undefined) sessionStorage.setItem(KEY, manifest);
  } catch {
    // Storage is full or forbidden, so the rehearsal opens with an example.
  }
}

export function keptForRehearsal(): string | undefined {
  try {
    return sessionStorage.getItem(KEY) ?? undefined;
  } catch {
    return undefined;
  }
}
