/** Commits IndexedDB transactions explicitly, so that they finish even if the page is frozen. */

interface Transaction {
  readonly done: Promise<void>;
  commit(): void;
}

/**
 * Makes the requests, commits at once, and resolves to their result. An automatic commit would wait for the
 * page to handle the result. WebKit freezes a page that the reader leaves, so its open transaction would
 * block every later page.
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
