/**
 * The page's signal that it's ready. `<html>` has the attribute `data-opening` while the page opens its saved work or
 * its link, and during a run that this starts. A loaded page without that attribute is ready. Browser tests wait for that.
 */

/** Counts the page as not ready until `work` has ended. Call it before the page's script or event handler returns. */
export function whileOpening<Result>(work: Promise<Result>): Promise<Result> {
  count(1);
  return work.finally(() => count(-1));
}

function count(change: number): void {
  const { dataset } = document.documentElement;
  const unfinished = Number(dataset['opening'] ?? 0) + change;
  if (unfinished > 0) dataset['opening'] = String(unfinished);
  else delete dataset['opening'];
}
