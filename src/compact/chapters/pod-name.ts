/** What the log calls a Pod that was sent without a usable name. */
export const UNNAMED_POD = 'the Pod';

/** Returns the first usable name. A reader's code can put any value in a Pod's name, such as an object. */
export const pickPodName = (...names: readonly unknown[]): string =>
  String(names.find((name) => name && typeof name !== 'object') ?? UNNAMED_POD);
