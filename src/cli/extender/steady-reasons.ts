/**
 * Keeps a filter's reasons the same for a moment. kube-scheduler retries a Pod as soon as its status message
 * changes, so a reason with a counter or the time in it would cause an endless loop of attempts.
 */

const HOLD_MS = 1_000;

/** Maps each rejected node's name to the reason. */
type Reasons = ReadonlyMap<string, string>;

export class SteadyReasons {
  readonly #byPodUid = new Map<string, Reasons>();

  /** Returns `reasons`, with the earlier text for each node that also rejected the Pod in the last second. */
  hold(podUid: string | undefined, reasons: Reasons): Reasons {
    if (!podUid || reasons.size === 0) return reasons;
    const earlier = this.#byPodUid.get(podUid);
    if (earlier) return new Map([...reasons].map(([node, reason]) => [node, earlier.get(node) ?? reason]));
    this.#byPodUid.set(podUid, reasons);
    setTimeout(() => this.#byPodUid.delete(podUid), HOLD_MS).unref();
    return reasons;
  }
}
