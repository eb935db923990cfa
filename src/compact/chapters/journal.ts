/** Adds events and notes to the current command. */
import type { Hooks } from '../cluster/pod-registry.ts';
import { CHAPTERS, placeOf } from '../driver/bugs.ts';
import type { Entry, Logged } from '../driver/entries.ts';
import type { Network } from '../driver/network.ts';
import { joinNotes } from '../driver/notes.ts';
import type { Place } from '../driver/store-log.ts';
import type { Terminal } from '../driver/terminal.ts';
import type { ChapterEvent, Sender } from './chapter-log.ts';

export interface EventEntry extends Logged {
  event?: ChapterEvent;
}

/** A kubelet's client has the name of its node. */
export const senderOf = (client: string): Sender =>
  client === 'kubectl' || client === 'scheduler' ? { part: client } : { part: 'kubelet', node: client };

/** Finds the reader's line in a stack, by default the current one. Without a line, it names `file`. */
export const causeIn = (file: string, error: unknown = new Error()): Place => ({
  file,
  ...placeOf(error, CHAPTERS),
});

export const eventsOf = <Type extends ChapterEvent['type']>({ entries }: { entries: Entry[] }, type: Type) =>
  entries
    .map((entry) => (entry as EventEntry).event)
    .filter((event): event is ChapterEvent & { type: Type } => event?.type === type);

export class Journal {
  readonly terminal: Terminal;
  readonly network: Network;
  lastEvent: ChapterEvent | undefined;
  #outcomes = new Map<string, string>();

  constructor(terminal: Terminal) {
    this.terminal = terminal;
    this.network = terminal.network;
  }

  /** @param sender the title of a column in the log */
  record(sender: string, text: string, event: ChapterEvent, cause?: Place): void {
    const entry: EventEntry = { kind: 'log', sender, text, event, ...cause };
    this.lastEvent = event;
    this.network.add(entry);
  }

  /** Records that the API server has rejected the Pod that `client` sent. */
  reject(client: string, pod: string, at: keyof Hooks | 'server', message: string, cause?: Place): void {
    const by = senderOf(client);
    this.record('API server', `rejects ${pod}`, { type: 'rejected', pod, by, at, message }, cause);
  }

  /**
   * Whether an attempt ended differently the last time. Parts
   * retry whenever they wake, which would flood the log.
   */
  isNews(attempt: string, outcome: unknown): boolean {
    const last = this.#outcomes.get(attempt);
    this.#outcomes.set(attempt, JSON.stringify(outcome));
    return last !== this.#outcomes.get(attempt);
  }

  note(words: string): void {
    const typed = this.terminal.typed.at(-1);
    if (typed) typed.note = joinNotes(typed.note, { words });
  }
}
