/** Commits IndexedDB transactions explicitly, so that they finish even if the page is frozen. */

interface Transaction {
  readonly done: Promise<void>;
  commit(): void;
}

/**
 * Makes the requests, commits at once, and resolves to their result. Otherwise the browser waits for the page to handle
 * the result. WebKit freezes a page that the reader leaves, so that page's lock would block every later one.
 */
export async function runAndCommit<T extends Transaction, Result>(
  transaction: T,
  request: (transaction: T) => Promise<Result>,
): Promise<Result> {
  const requested = request(transaction);
  transaction.commit();
  const [result] = await Promise.all([requested, transaction.done]);
  return result;
}
