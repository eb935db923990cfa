/** What the page's picture tells a card about the run that it plays. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { Call } from '../../../explain/questions/calls.ts';
import type { KeptCall } from '../../../runtime/protocol.ts';
import type { SentencePair } from '../../state/change/sentence.ts';

/** The run whose calls can be opened. */
interface CalledRun {
  /** Its ID in the store, and the text that ran. */
  readonly id: number;
  readonly code: string;
  /** It was stopped or took too long, so it isn't worth repeating. */
  readonly isCutShort?: boolean;
  /** If a call failed: its day, and the calls to list in place of the trace's. */
  readonly failedDay?: number | undefined;
  readonly calls?: readonly Call[] | undefined;
}

export class CardPlayback {
  /** The calls of the reader's functions in the last run that was shown, and the text that made them. */
  readonly calls = signal<readonly Call[]>([]);
  readonly callsOf = signal('');
  /** Undefined while the calls are those of the book's program. */
  readonly calledRun = signal<CalledRun | undefined>(undefined);
  /** Whether a call is open, and which one. To close it, set `showsCall` to false. */
  readonly showsCall = signal(false);
  readonly openedCall = signal<KeptCall | undefined>(undefined);
  /** The day that a workbench's picture draws. */
  readonly drawnDay = signal<number | undefined>(undefined);
  /** The name of the Pod that the picture draws, such as `web-2`. */
  readonly drawnPod = signal<string | undefined>(undefined);
  /** The id of the call that the picture is playing. */
  readonly playingCall = signal<number | undefined>(undefined);
  /** For a step's program: the picture's last caption, once it has got there. */
  readonly ending = signal<ComponentChildren>(undefined);
  /** For a step's program: what the picture says about the run with this ID, if anything. */
  readonly answer = signal<(Partial<SentencePair> & { readonly run: number }) | undefined>(undefined);
}
