export interface StoredItem {
  read(): string | null;
  /** Saves a value, or with undefined, removes the item. */
  write(value: string | undefined): void;
}

/** An item in the browser's storage. If storage is blocked or full, the item just isn't remembered. */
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
    } catch {
      // The page keeps working, and forgets the value when it closes.
    }
  },
});
