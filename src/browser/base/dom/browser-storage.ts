/** Access to the browser's storage, which may be full, or forbidden by the browser's settings. */

/** The browser's localStorage, or undefined where the browser forbids it. */
export function browserStorage(): Storage | undefined {
  try {
    return localStorage;
  } catch {
    return undefined;
  }
}

export interface StoredItem {
  /** Returns null if the item is missing, or if storage is forbidden. */
  read(): string | null;
  /** Saves a value, or with undefined, removes the item. Returns false if storage is full or forbidden. */
  write(value: string | undefined): boolean;
}

/** An item in the browser's storage. Its methods never throw. */
export const storedItem = (area: 'localStorage' | 'sessionStorage', key: string): StoredItem => ({
  read() {
    try {
      return globalThis[area].getItem(key);
    } catch {
      return null;
    }
  },
  write(value) {
    try {
      if (value === undefined) globalThis[area].removeItem(key);
      else globalThis[area].setItem(key, value);
      return true;
    } catch {
      return false;
    }
  },
});

/** Parses an item's value. Returns undefined if there's no value, or if it isn't JSON. */
export function readJson<T>(item: StoredItem): T | undefined {
  try {
    return JSON.parse(item.read() ?? 'null') ?? undefined;
  } catch {
    return undefined;
  }
}

/** Saves a value. If that fails, removes the item, so that an outdated value isn't used. */
export function writeOrRemove(item: StoredItem, value: string | undefined): void {
  if (!item.write(value)) item.write(undefined);
}
