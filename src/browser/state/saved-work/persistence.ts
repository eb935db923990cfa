/**
 * Requests persistent storage. Otherwise Safari deletes a site's data after seven days without a visit, and
 * other browsers do when the disk is full.
 */

declare global {
  interface Document {
    isStorageKept?: Promise<boolean>;
  }
}

/**
 * Asks the browser to keep the data, once per page, and returns whether it will. Firefox asks the reader, so call this
 * only once there's work to lose, or the reader has asked to save the book.
 */
export function requestPersistentStorage(): Promise<boolean> {
  // Over plain HTTP, there's no `navigator.storage`.
  document.isStorageKept ??= Promise.resolve(navigator.storage?.persist?.() ?? false).catch(() => false);
  return document.isStorageKept;
}
