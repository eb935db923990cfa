/** Sends the trace of a program's last Cluster to the page, in batches while it grows. */
import type { Trace } from '#engine';
import type { RunMessage } from '../protocol.ts';

/** How many events a page gets without asking for more. */
export const EVENTS_UNASKED = 20_000;
/**
 * The extra events to send for each object in an admission trial, and the overall cap. The page needs them to
 * show every object's result.
 */
const [EVENTS_PER_MANIFEST, EVENTS_WITH_MANIFESTS] = [300, 170_000];
/** A batch is posted when it is this old or this long, and always when a program or a command ends. */
const BATCH_MS = 50;
const BATCH_EVENTS = 500;
/** The most untraced writes (etcd writes without an event) to include in the last batch, saving a request. */
const UNTRACED_UNASKED = 200;

export class TraceSender {
  readonly #post: (message: RunMessage) => void;
  readonly #now: () => number;
  #trace: Trace | undefined;
  #isNewCluster = false;
  #clusters = 0;
  #sent = 0;
  #flushedAt: number;
  #unsubscribe: (() => void) | undefined;

  constructor(post: (message: RunMessage) => void, now: () => number) {
    this.#post = post;
    this.#now = now;
    this.#flushedAt = now();
  }

  get followed(): Trace | undefined {
    return this.#trace;
  }

  /** Switches to a new cluster's trace. */
  follow(trace: Trace): void {
    this.#unsubscribe?.();
    this.#trace = trace;
    this.#clusters += 1;
    this.#isNewCluster = true;
    this.#sent = 0;
    this.#unsubscribe = trace.subscribe(({ id }) => {
      if (id - this.#sent >= BATCH_EVENTS && id <= EVENTS_UNASKED) this.flush();
    });
  }

  flushIfOld(): void {
    if (this.#now() - this.#flushedAt >= BATCH_MS) this.flush();
  }

  /** Sends the events up to `limit` that the page doesn't have yet. */
  flush(limit: number = EVENTS_UNASKED, untraced?: Trace['untraced']): void {
    this.#flushedAt = this.#now();
    const trace = this.#trace;
    if (!trace) return;
    const end = Math.min(limit, trace.length);
    do {
      const events = trace.events.slice(this.#sent, Math.min(end, this.#sent + BATCH_EVENTS));
      this.#sent += events.length;
      const kept = trace.length - this.#sent;
      if (events.length > 0 || this.#isNewCluster || kept > 0 || untraced)
        this.#post({
          type: 'trace',
          events,
          ...(this.#isNewCluster && { reset: true, clusters: this.#clusters }),
          ...(kept > 0 && { kept }),
          ...(untraced && this.#sent >= end && { untraced }),
        });
      this.#isNewCluster = false;
    } while (this.#sent < end);
  }

  /** Sends the last batch of a program that has ended. */
  end(): void {
    const trace = this.#trace;
    if (!trace) return;
    const wanted = EVENTS_UNASKED + EVENTS_PER_MANIFEST * trace.ofKind('manifest.sent').length;
    this.flush(
      Math.min(wanted, EVENTS_WITH_MANIFESTS),
      trace.untraced.length <= UNTRACED_UNASKED ? trace.untraced : undefined,
    );
  }
}
