/**
 * State shared between a card and the page's picture, such as the run's plugin and hook calls, and which one
 * is playing.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { ReaderCall } from '../../../explain/questions/calls.ts';
import type { Output, RecordedCall } from '../../../runtime/protocol.ts';
import type { CardControls } from '../../pictures/close-ups/card-controls.ts';
import type { LineSpan } from '../editor/editor.ts';

/** The run whose calls the reader can inspect in the call panel. */
interface CalledRun {
  /** The run's ID in the page store. */
  readonly id: number;
  readonly code: string;
  /** Whether the run was stopped or timed out, in which case it isn't repeated to recover its calls. */
  readonly isCutShort?: boolean;
  /** The busy day on which a call failed, if one did. */
  readonly failedDay?: number | undefined;
  /** The calls to list instead of the trace's, which omits those of a failed plugin. */
  readonly calls?: readonly ReaderCall[] | undefined;
}

/** A list of calls, and the card's code that made them. */
export interface ListedCalls {
  readonly calls: readonly ReaderCall[];
  readonly code: string;
}

/** What a page's picture knows about the card's run. */
export interface PictureFacts {
  /** The calls to list instead of the last result's. */
  readonly listed?: ReadonlySignal<ListedCalls | undefined>;
  /** The picture's controls, which edit the card's text. */
  readonly controls?: CardControls;
  /** Transforms the text after each typed or pasted edit, for a control that follows such edits. */
  readonly amendEdit?: ((text: string) => string) | undefined;
  /** The code to highlight in the open file, for a picture without controls. */
  readonly highlights?: ReadonlySignal<readonly LineSpan[]>;
  /** The program's output, which the call panel shows for a card that doesn't draw its own result. */
  readonly outputs?: ReadonlySignal<readonly Output[]>;
  readonly drawnDay?: CardPlayback['drawnDay'];
  readonly drawnPod?: CardPlayback['drawnPod'];
  readonly playingCall?: CardPlayback['playingCall'];
  readonly ending?: CardPlayback['ending'];
}

export class CardPlayback {
  readonly #picture = signal<PictureFacts>({});
  readonly #ofResult = signal<ListedCalls>({ calls: [], code: '' });
  readonly #listed = computed(() => this.#picture.value.listed?.value ?? this.#ofResult.value);
  readonly #calledRun = signal<CalledRun | undefined>(undefined);
  readonly #areCallsRevealed = signal(false);
  readonly #showsCall = signal(false);
  readonly #openedCall = signal<RecordedCall | undefined>(undefined);

  readonly picture: ReadonlySignal<PictureFacts> = this.#picture;
  /** The calls to the reader's functions in the last run that was shown. */
  readonly calls: ReadonlySignal<readonly ReaderCall[]> = computed(() => this.#listed.value.calls);
  /** The card's code at the time of `calls`. */
  readonly callsCode: ReadonlySignal<string> = computed(() => this.#listed.value.code);
  /** The run that made the calls, or undefined while they come from the build-time run. */
  readonly calledRun: ReadonlySignal<CalledRun | undefined> = this.#calledRun;
  /** Whether the reader has met an error or typed in a rule's file. Until then, a step's card lists no calls. */
  readonly areCallsRevealed: ReadonlySignal<boolean> = this.#areCallsRevealed;
  /** Whether the call panel is open. */
  readonly showsCall: ReadonlySignal<boolean> = this.#showsCall;
  readonly openedCall: ReadonlySignal<RecordedCall | undefined> = this.#openedCall;
  /** The busy day that a workbench's picture shows. */
  readonly drawnDay: ReadonlySignal<number | undefined> = computed(() => this.#picture.value.drawnDay?.value);
  /** The name of the Pod that the picture draws, such as `web-2`. */
  readonly drawnPod: ReadonlySignal<string | undefined> = computed(() => this.#picture.value.drawnPod?.value);
  /** The id of the call that the picture is playing. */
  readonly playingCall: ReadonlySignal<number | undefined> = computed(
    () => this.#picture.value.playingCall?.value,
  );
  /** The final caption of a step's picture, or `'playing'` until playback has reached it. */
  readonly ending: ReadonlySignal<ComponentChildren> = computed(() => this.#picture.value.ending?.value);

  get controls(): CardControls | undefined {
    return this.#picture.value.controls;
  }

  follow(picture: PictureFacts): void {
    this.#picture.value = picture;
  }

  /** Lists the calls of the last result. */
  setCalls(calls: readonly ReaderCall[], code: string): void {
    this.#ofResult.value = { calls, code };
  }

  revealCalls(): void {
    this.#areCallsRevealed.value = true;
  }

  setCalledRun(run: CalledRun): void {
    this.#calledRun.value = run;
  }

  /** Tells the card that the call's panel is open. `call` is undefined while the panel has no call to show. */
  markOpen(call: RecordedCall | undefined): void {
    this.#showsCall.value = true;
    this.#openedCall.value = call;
  }

  closeCall(): void {
    this.#showsCall.value = false;
    this.#openedCall.value = undefined;
  }
}
