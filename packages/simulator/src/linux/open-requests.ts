/** Tracks a server's unanswered HTTP requests, and ends them if the server exits or the client gives up. */
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros, seconds } from '../sim/time.ts';
import { ConnectionError, type HttpRequest, type HttpResponse } from './network.ts';
import type { LinuxProcess } from './process.ts';
import type { Wait } from './streams.ts';

type Handler = (request: HttpRequest, wait: Wait) => HttpResponse | Promise<HttpResponse>;

/** How long a client waits for a machine that has gone silent. */
const SILENCE_MICROS = seconds(127);

/** The requests that a server has accepted, and hasn't answered yet. */
export class OpenRequests {
  readonly #server: LinuxProcess;
  /** The open requests, each with a callback that interrupts its current wait. */
  readonly #open = new Set<{ wake?: () => void }>();
  #whenIdle: (() => void) | undefined;
  #isReset = false;

  constructor(server: LinuxProcess) {
    this.#server = server;
  }

  get size(): number {
    return this.#open.size;
  }

  get #isServing(): boolean {
    return this.#server.isAlive && !this.#isReset;
  }

  /**
   * Wraps a handler for use as a Listener's `http`. If the server exits or the handler throws before it has
   * answered, the connection is reset.
   */
  wrapHandler(handle: Handler): (request: HttpRequest, wait?: Wait) => Promise<HttpResponse> {
    const server = this.#server;
    const { sim } = server;
    return async (request, wait = (...what) => sim.block(...what)) => {
      const open: { wake?: () => void } = {};
      let hasClientLeft = false;
      const tied: Wait = async <T>(waitsFor: string, register: (wake: (value: T) => void) => void) => {
        if (!this.#isServing) throw new ConnectionError('reset');
        // This stays true if the client's `wait` rejects, such as on a timeout.
        hasClientLeft = true;
        const value = await wait<T>(waitsFor, (wake) => {
          open.wake = () => wake(undefined as T);
          register(wake);
        });
        hasClientLeft = false;
        if (!this.#isServing) throw new ConnectionError('reset');
        return value;
      };
      this.#open.add(open);
      try {
        const response = await handle(request, tied);
        if (this.#isServing) return response;
      } catch (error) {
        if (hasClientLeft) throw error;
        if (this.#isServing) server.noteFailure(error);
      } finally {
        this.#open.delete(open);
        if (this.#open.size === 0) this.#whenIdle?.();
      }
      // If the node is powered off, it can't reset the connection, so the client times out instead.
      if (!sim.outages.has(`containerd/${server.group.nodeName}`)) throw new ConnectionError('reset');
      await wait<void>('an answer', (end) => sim.after(SILENCE_MICROS, () => end(undefined)));
      throw new ConnectionError('timeout');
    };
  }

  /** Waits until all open requests are answered, one of the `signals` arrives, or `limit` has passed. */
  async drain(signals: readonly number[], limit?: Micros): Promise<void> {
    if (this.#open.size === 0) return;
    const server = this.#server;
    await server.wait<void>('its requests to end', (wake) => {
      this.#whenIdle = wake;
      for (const signal of signals) server.handlers.set(signal, wake);
      if (limit) server.sim.after(limit, wake);
    });
  }

  /** Resets the connections of all open requests. Call this when the server exits. */
  reset(): void {
    this.#isReset = true;
    for (const { wake } of this.#open) wake?.();
  }
}

/** Returns a Wait function that rejects with a ConnectionError once `timeoutSeconds` have passed from now. */
export function waitUntil(
  { sim, wait = (...what) => sim.block(...what) }: { readonly sim: Simulation; readonly wait?: Wait },
  timeoutSeconds: number,
): Wait {
  const deadline = micros(sim.now + timeoutSeconds * 1_000_000);
  return async <T>(waitsFor: string, register: (wake: (value: T) => void) => void) => {
    let late = false;
    const value = await wait(waitsFor, (wake: (value: T) => void) => {
      register(wake);
      sim.after(micros(deadline - sim.now), () => {
        late = true;
        wake(undefined as T);
      });
    });
    if (late) throw new ConnectionError('timeout');
    return value;
  };
}
