/** What the page's picture tells a card about the run that it plays. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { Call } from '../../../explain/questions/calls.ts';
import type { SentencePair } from '../../state/change/sentence.ts';

export class CardPlayback {
  /** The calls of the reader's functions in the last run that worked, and the text that made them. */
  readonly calls = signal<readonly Call[]>([]);
  readonly callsOf = signal('');
  /** The name of the Pod that the picture draws, such as `web-2`. */
  readonly drawnPod = signal<string | undefined>(undefined);
  /** The id of the call that the picture is playing. */
  readonly playingCall = signal<number | undefined>(undefined);
  /** For a step's program: the picture's last caption, once it has got there. */
  readonly ending = signal<ComponentChildren>(undefined);
  /** For a step's program: what the picture says about the run with this ID, if anything. */
  readonly answer = signal<(Partial<SentencePair> & { readonly run: number }) | undefined>(undefined);
}
