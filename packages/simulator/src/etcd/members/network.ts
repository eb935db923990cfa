import type { MessageType } from '../../raft/messages.ts';
import type { RandomStream } from '../../sim/random.ts';
import { type Micros, micros } from '../../sim/time.ts';
import type { Clock } from './clock.ts';

/** How long a message takes within a data center. */
const LATENCY = micros(300);

/**
 * How unreliable the network is. `drop` and `duplicate` are probabilities. `jitter` is the maximum random
 * extra delay, which reorders messages.
 */
export interface LinkQuality {
  readonly drop: number;
  readonly duplicate: number;
  readonly delay: number;
  readonly jitter: number;
}

export const reliable: LinkQuality = { drop: 0, duplicate: 0, delay: 0, jitter: 0 };

/** The name of a link in one direction. */
export const linkName = (from: string, to: string): string => `${from}>${to}`;

interface Envelope {
  readonly from: string;
  readonly to: string;
  readonly type: MessageType;
}

/** The simulated network between etcd's members, which can drop, delay and duplicate messages. */
export class PeerNetwork<Message extends Envelope> {
  quality: LinkQuality = reliable;
  /** The links that are cut, by `linkName`. */
  readonly cuts: Set<string> = new Set();
  readonly #clock: Clock;
  readonly #random: RandomStream;
  readonly #deliver: (message: Message) => void;

  constructor(clock: Clock, random: RandomStream, deliver: (message: Message) => void) {
    this.#clock = clock;
    this.#random = random;
    this.#deliver = deliver;
  }

  isCut(from: string, to: string): boolean {
    return this.cuts.size > 0 && this.cuts.has(linkName(from, to));
  }

  /** Sends a message. Returns its travel time, or undefined if it's lost. */
  send(message: Message): Micros | undefined {
    const { drop, duplicate } = this.quality;
    if (this.isCut(message.from, message.to) || this.#happens(drop)) return undefined;
    // Never duplicate a proposal: Raft would take it for a new one. etcd relies on TCP to deliver it at most
    // once.
    if (message.type !== 'MsgProp' && this.#happens(duplicate)) this.#scheduleDelivery(message);
    return this.#scheduleDelivery(message);
  }

  #scheduleDelivery(message: Message): Micros {
    const { delay, jitter } = this.quality;
    const span = micros(LATENCY + delay + (jitter && this.#random.below(jitter)));
    this.#clock.after(span, () => {
      if (!this.isCut(message.from, message.to)) this.#deliver(message);
    });
    return span;
  }

  #happens(probability: number): boolean {
    return probability > 0 && this.#random.below(1_000_000) < probability * 1_000_000;
  }
}
