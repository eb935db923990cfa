/** What can follow from a command. */
import type { KubeObject } from '../objects.ts';
import type { Change } from '../store.ts';
import type { Bug, Note, Place } from './store-log.ts';

export interface Write extends Change, Place {
  kind: 'write';
  sender: string;
  revision: number;
  /** What `mutate` changed, such as `+team=web`. */
  admission?: string;
  /** The Pod after `mutate`, before the server set its status, UID and version. */
  sent?: KubeObject;
}

export interface Refusal extends Place {
  kind: 'refusal';
  sender: string;
  reason: string;
  message: string;
  byAdmission: boolean;
}

export interface Logged extends Place {
  kind: 'log';
  sender: string;
  text: string;
}

export interface Thrown {
  kind: 'error';
  sender: string;
  bug: Bug;
  error: unknown;
}

export type Entry = Write | Refusal | Logged | Thrown;

/** A command, and what followed from it. */
export interface Typed {
  line: string;
  by: string | undefined;
  printed: string[];
  failed: boolean;
  note?: Note | undefined;
  entries: Entry[];
}
