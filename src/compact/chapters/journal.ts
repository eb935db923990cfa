/** Adds events and notes to the current command. */
import type { Hooks } from '../cluster/pod-registry.ts';
import { CHAPTERS, placeOf } from '../driver/bugs.ts';
import type { Entry, Logged } from '../driver/entries.ts';
import type { Network } from '../driver/network.ts';
import { joinNotes } from '../driver/notes.ts';
import type { Place } from '../driver/store-log.ts';
import type { Terminal } from '../driver/terminal.ts';
import type { ChapterEvent, Gap, PodWrite, Sender } from './chapter-log.ts';
import { OwnCopies } from './notes/own-copies.ts';

export interface EventEntry extends Logged {
  event?: ChapterEvent;
}

/** The reader's line that sent a request. The network copies it into the request's entries. */
export interface RequestCause extends Place {
  write?: PodWrite | undefined;
}

/** A kubelet's client has the name of its node. */
export const senderOf = (client: string): Sender =>
  client === 'kubectl' || client === 'scheduler' ? { part: client } : { part: 'kubelet', node: client };

/** Finds the reader's line in a stack, by default the current one. Without a line, it names `file`. */
export const causeIn = (file: string, error: unknown = new Error()): Place => ({
  file,
  ...placeOf(error, CHAPTERS),
});

export function describeRejection({ pod, request }: PodWrite): string {
  const suffix = { create: '', update: '', bind: "'s binding", status: "'s status", delete: "'s deletion" };
  return `rejects ${pod}${suffix[request]}`;
}

export const eventsOf = <Type extends ChapterEvent['type']>({ entries }: { entries: Entry[] }, type: Type) =>
  entries
    .map((entry) => (entry as EventEntry).event)
    .filter((event): event is ChapterEvent & { type: Type } => event?.type === type);

export class Journal {
  readonly terminal: Terminal;
  readonly network: Network;
  lastEvent: ChapterEvent | undefined;
  /** By node: logs the repeated copy that its kubelet is reacting to. The runtime calls this before it logs. */
  readonly pendingRepeats = new Map<string, () => void>();
  readonly copies = new OwnCopies();
  /** The paths that the reader's files have listed or watched, each with the index of its first command. */
  readonly queries = new Map<string, number>();
  readonly gaps: Gap[] = [];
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

  /** Records that the API server has rejected the write that `client` sent. */
  reject(client: string, write: PodWrite, at: keyof Hooks | 'server', message: string, cause?: Place): void {
    const event: ChapterEvent = { type: 'rejected', ...write, by: senderOf(client), at, message };
    this.record('API server', describeRejection(write), event, cause);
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

  addGap(gap: Gap): void {
    const known = this.gaps.find(
      ({ field, file, isRead }) => field === gap.field && file === gap.file && isRead === gap.isRead,
    );
    if (!known) this.gaps.push(gap);
    else if (gap.unsupported) known.unsupported ??= gap.unsupported;
  }

  note(words: string): void {
    const typed = this.terminal.typed.at(-1);
    if (typed) typed.note = joinNotes(typed.note, { words });
  }
}
