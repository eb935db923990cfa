/** Independent implementations of two scheduler algorithms, which tests compare with the engine's. */

/**
 * Returns how many feasible nodes the search looks for. The default percentage starts at 50, and drops by one
 * per 125 nodes, down to 5.
 */
export function nodesToFind(percentage: number, nodeCount: number): number {
  let share = percentage || 50;
  if (percentage === 0) for (let left = nodeCount; left >= 125 && share > 5; left -= 125) share--;
  return Math.min(nodeCount, Math.max(100, Math.floor((nodeCount * share) / 100)));
}

/**
 * Returns the index that Go's heap.Init leaves at the root, which is how the scheduler breaks ties. Sifts
 * down from the middle, and only swaps for a strictly higher total. See recordings/scheduler/README.md.
 */
export function referenceHeapRoot(totals: readonly number[]): number {
  const order = totals.map((_, index) => index);
  const better = (a: number, b: number): boolean =>
    (totals[order[a] ?? 0] ?? 0) > (totals[order[b] ?? 0] ?? 0);
  for (let start = Math.floor(order.length / 2) - 1; start >= 0; start--) {
    for (let parent = start; ;) {
      const [left, right] = [2 * parent + 1, 2 * parent + 2];
      if (left >= order.length) break;
      const child = right < order.length && better(right, left) ? right : left;
      if (!better(child, parent)) break;
      [order[parent], order[child]] = [order[child] ?? 0, order[parent] ?? 0];
      parent = child;
    }
  }
  return order[0] ?? -1;
}
