/** Runs `work` for each item, even after a failure. All errors are thrown together at the end. */

import { aggregate } from '../errors/errors.ts';
import { isFailure } from '../errors/printed-error.ts';

export async function forEachCollectingErrors<T>(
  items: Iterable<T> | AsyncIterable<T>,
  errors: Error[],
  work: (item: T) => Promise<void>,
): Promise<void> {
  for await (const item of items) {
    try {
      await work(item);
    } catch (error) {
      if (!isFailure(error)) throw error;
      errors.push(error);
    }
  }
  const failure = aggregate(errors);
  if (failure) throw failure;
}
