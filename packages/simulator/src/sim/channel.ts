import type { Simulation } from './simulation.ts';

interface Message<T> {
  readonly value: T;
  readonly cause: number | undefined;
}

/**
 * An unbounded queue between processes. Receiving a message copies the sender's `cause` (a trace event's id)
 * to the receiver, so the trace links the two processes.
 */
export class Channel<T> {
  readonly #sim: Simulation;
  readonly #name: string;
  #queue: Message<T>[] = [];
  #receivers: ((message: Message<T> | undefined) => void)[] = [];
  #closed = false;
  /** Called before each message is delivered. If it returns a promise, the delivery waits for it. */
  delay: (() => Promise<void> | undefined) | undefined;

  constructor(sim: Simulation, name: string) {
    this.#sim = sim;
    this.#name = name;
  }

  get length(): number {
    return this.#queue.length;
  }

  get closed(): boolean {
    return this.#closed;
  }

  /** Sends a message without blocking. If the channel is closed, the message is dropped. */
  send(value: T): void {
    if (this.#closed) return;
    const message = { value, cause: this.#sim.cause };
    const receiver = this.#receivers.shift();
    if (receiver) receiver(message);
    else this.#queue.push(message);
  }

  /** Waits for the next message. Returns undefined once the channel is closed and empty. */
  async receive(): Promise<T | undefined> {
    let message = this.#queue.shift();
    if (!message) {
      if (this.#closed) return undefined;
      message = await this.#sim.block(`a message on ${this.#name}`, (wake) => this.#receivers.push(wake));
      if (!message) return undefined;
    }
    const delay = this.delay?.();
    if (delay) await delay;
    this.#sim.cause = message.cause;
    return message.value;
  }

  /**
   * Spawns `body` as a process once the first message arrives or the channel closes.
   * Spawning late saves work, because most of a cluster's channels never get a message.
   */
  spawnReceiver(name: string, body: () => Promise<void>): void {
    const { cause, step } = this.#sim;
    const spawn = (message?: Message<T>): void => {
      if (message) this.#queue.push(message);
      Object.assign(this.#sim.spawn(name, body), { cause, step });
    };
    if (this.#queue.length > 0 || this.#closed) spawn();
    else this.#receivers.push(spawn);
  }

  close(): void {
    this.#closed = true;
    for (const receiver of this.#receivers.splice(0)) receiver(undefined);
  }
}
