/** Tracks the edits that the browser refused to save. widgets/save-warning offers to download them. */

const refused = new Map<string, string>();
/** How many writes were refused since storage or a downloaded file last had every edit. */
let unsavedCount = 0;

/** The last refused text, by the name of the place that refused it, such as a localStorage key. */
export const refusedTexts: ReadonlyMap<string, string> = refused;

/** Fires `change` when `hasUnsavedEdits` changes, or storage works again. It's not a signal, because every page loads this module. */
export const unsavedEditEvents: EventTarget = new EventTarget();

/** Whether leaving the page could lose an edit, because neither storage nor a downloaded file has it. */
export const hasUnsavedEdits = (): boolean => unsavedCount > 0;

/** Whether storage has every edit, so that the page may advise a reload. In markup, use the class `if-saved`. */
export const isReloadSafe = (): boolean => refused.size === 0;

export function reloadIfSafe(): void {
  if (isReloadSafe()) location.reload();
}

function setUnsavedCount(count: number, hasRecovered = false): void {
  const before = hasUnsavedEdits();
  unsavedCount = count;
  if (hasRecovered || before !== hasUnsavedEdits()) unsavedEditEvents.dispatchEvent(new Event('change'));
}

/** Reports a write to storage. Pass its text if the browser refused it. */
export function reportWrite(place: string, refusedText: string | undefined): void {
  if (refusedText !== undefined) {
    refused.set(place, refusedText);
    setUnsavedCount(unsavedCount + 1);
  } else if (refused.delete(place) && refused.size === 0) setUnsavedCount(0, true);
}

/** Runs a download of all work. The edits then count as saved, unless another one was refused meanwhile. */
export async function markSavedBy<T>(download: () => Promise<T>): Promise<T> {
  const before = unsavedCount;
  const result = await download();
  if (unsavedCount === before) setUnsavedCount(0);
  return result;
}
