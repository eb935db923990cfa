/** What the page's picture tells a card about the run that it plays. */
import { type ReadonlySignal, signal } from '@preact/signals';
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

type PictureAnswer = Partial<SentencePair> & { readonly run: number };

export class CardPlayback {
  readonly #calls = signal<readonly Call[]>([]);
  readonly #callsOf = signal('');
  readonly #calledRun = signal<CalledRun | undefined>(undefined);
  readonly #showsCall = signal(false);
  readonly #openedCall = signal<KeptCall | undefined>(undefined);
  readonly #drawnDay = signal<number | undefined>(undefined);
  readonly #drawnPod = signal<string | undefined>(undefined);
  readonly #playingCall = signal<number | undefined>(undefined);
  readonly #ending = signal<ComponentChildren>(undefined);
  readonly #answer = signal<PictureAnswer | undefined>(undefined);

  /** The calls of the reader's functions in the last run that was shown, and the text that made them. */
  readonly calls: ReadonlySignal<readonly Call[]> = this.#calls;
  readonly callsOf: ReadonlySignal<string> = this.#callsOf;
  /** Undefined while the calls are those of the book's program. */
  readonly calledRun: ReadonlySignal<CalledRun | undefined> = this.#calledRun;
  /** Whether a call is open, and which one. */
  readonly showsCall: ReadonlySignal<boolean> = this.#showsCall;
  readonly openedCall: ReadonlySignal<KeptCall | undefined> = this.#openedCall;
  /** The day that a workbench's picture draws. */
  readonly drawnDay: ReadonlySignal<number | undefined> = this.#drawnDay;
  /** The name of the Pod that the picture draws, such as `web-2`. */
  readonly drawnPod: ReadonlySignal<string | undefined> = this.#drawnPod;
  /** The id of the call that the picture is playing. */
  readonly playingCall: ReadonlySignal<number | undefined> = this.#playingCall;
  /** For a step's program: the picture's last caption, once it has got there. */
  readonly ending: ReadonlySignal<ComponentChildren> = this.#ending;
  /** For a step's program: what the picture says about the run with this ID, if anything. */
  readonly answer: ReadonlySignal<PictureAnswer | undefined> = this.#answer;

  /** @param code the text that made the calls, if it has changed */
  listCalls(calls: readonly Call[], code = this.#callsOf.peek()): void {
    this.#calls.value = calls;
    this.#callsOf.value = code;
  }

  offerCallsOf(run: CalledRun): void {
    this.#calledRun.value = run;
  }

  /** Tells the card that the call's panel is open. `call` is undefined while the panel has no call to show. */
  markOpen(call: KeptCall | undefined): void {
    this.#showsCall.value = true;
    this.#openedCall.value = call;
  }

  closeCall(): void {
    this.#showsCall.value = false;
    this.#openedCall.value = undefined;
  }

  showDrawn(pod: string | undefined, day?: number): void {
    this.#drawnPod.value = pod;
    this.#drawnDay.value = day;
  }

  playCall(id: number | undefined): void {
    this.#playingCall.value = id;
  }

  showEnding(caption: ComponentChildren): void {
    this.#ending.value = caption;
  }

  showAnswer(answer: PictureAnswer): void {
    this.#answer.value = answer;
  }
}
