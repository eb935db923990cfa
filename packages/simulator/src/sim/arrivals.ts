/**
 * Tracks arrivals: values that processes await from outside the simulation, such as a real server's response.
 */

interface Arrival {
  readonly id: number;
  readonly wake: (value: never) => void;
  /** Resolves when the value arrives. Undefined in a replay, which delivers the recorded value. */
  here?: Promise<void>;
  /** Set once the value has arrived, until its process is woken. */
  arrived?: { readonly value: unknown };
}

/** An arrival that was saved for replay. Arrivals are only saved while the simulation runs in real time. */
export interface RecordedArrival {
  readonly id: number;
  readonly value: unknown;
}

export class Arrivals {
  readonly #recorded: ReadonlySet<number>;
  /** The pending arrivals, in the order in which processes asked for them. */
  #awaited: Arrival[] = [];
  #count = 0;
  #interrupt = (): void => {};

  /**
   * @param replay the recorded outside messages of the run that's being replayed. Only those for `port` are
   * used.
   */
  constructor(replay: readonly { readonly port: string; readonly message: unknown }[], port: string) {
    const recorded = replay.filter((injection) => injection.port === port);
    this.#recorded = new Set(recorded.map(({ message }) => (message as RecordedArrival).id));
  }

  get hasPending(): boolean {
    return this.#awaited.length > 0;
  }

  /** The oldest arrival that isn't replayed. Later ones wait for it, so the order is always the same. */
  get #first(): Arrival | undefined {
    return this.#awaited.find(({ here }) => here);
  }

  /**
   * Starts an outside operation with `begin`, unless its result is replayed. `wake` later gets the result.
   * @param record is called when the value arrives, and returns true if it takes over waking the process
   */
  add<T>(
    begin: () => Promise<T>,
    wake: (value: T) => void,
    record: (arrival: RecordedArrival) => boolean,
  ): void {
    const arrival: Arrival = { id: ++this.#count, wake };
    this.#awaited.push(arrival);
    if (this.#recorded.has(arrival.id)) return;
    arrival.here = begin().then((value) => {
      if (!record({ id: arrival.id, value })) arrival.arrived = { value };
    });
  }

  wake({ id, value }: RecordedArrival): void {
    const arrival = this.#awaited.find((each) => each.id === id);
    this.#awaited = this.#awaited.filter((each) => each !== arrival);
    arrival?.wake(value as never);
  }

  /** Wakes the process with the oldest arrival, if its value is there. Returns whether it woke a process. */
  deliver(): boolean {
    const first = this.#first;
    if (!first?.arrived) return false;
    this.wake({ id: first.id, value: first.arrived.value });
    return true;
  }

  /**
   * Resolves when the next value arrives or `interrupt` is called. Returns undefined if the clock may move on,
   * because nothing is pending or because the calling program has made another call in the meantime.
   */
  next(calls: Iterable<{ readonly meanwhile: boolean | undefined }>): Promise<void> | undefined {
    const here = this.#first?.here;
    if (!here || [...calls].some(({ meanwhile }) => meanwhile)) return undefined;
    return Promise.race([here, new Promise<void>((resolve) => (this.#interrupt = resolve))]);
  }

  interrupt(): void {
    this.#interrupt();
  }
}
