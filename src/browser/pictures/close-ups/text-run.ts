/**
 * Says whether the picture shows the run that the step's text describes, and leads back to it. That's the book's
 * program, or the program with the settings of a `<WhatIf>` button.
 */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { CloseUpState } from './close-up-state.ts';
import { differsOnlyInSettings, type Settings, withSettings } from './settings.ts';

export interface WhatIf {
  readonly button: string;
  readonly set: Settings;
}

/** A line in the picture about whose run it shows, with the way back. */
export interface Whose {
  readonly kind: 'reader' | 'text';
  readonly words: string;
  readonly action: string;
  press(): void;
}

export interface StepCard {
  readonly text: ReadonlySignal<string>;
  /** Runs another text for the picture, and leaves the card as it is. */
  preview(text: string): Promise<unknown>;
}

interface Asked {
  readonly whatIf: WhatIf | undefined;
  readonly program: string;
  /** The card's text from before, which Undo brings back. */
  readonly before: string;
}

export class TextRun {
  readonly #state: CloseUpState;
  readonly #card: StepCard;
  readonly #asked = signal<Asked | undefined>(undefined);

  constructor(state: CloseUpState, card: StepCard) {
    this.#state = state;
    this.#card = card;
  }

  readonly #shown = computed(() =>
    this.#asked.value?.program === this.#state.program.value ? this.#asked.value : undefined,
  );

  /** The button whose run the picture shows. */
  readonly whatIf: ReadonlySignal<WhatIf | undefined> = computed(() =>
    this.#state.label.value?.isElsewhere ? undefined : this.#shown.value?.whatIf,
  );

  /** Undefined while the picture and the card both have the book's program. */
  readonly whose: ReadonlySignal<Whose | undefined> = computed(() => {
    const shown = this.#shown.value;
    const undo = { kind: 'text', press: () => void this.undo() } as const;
    const run = shown?.whatIf ? `“${shown.whatIf.button}”` : 'the text’s run';
    if (shown && this.#card.text.value === shown.before && this.#hasOwnCode)
      return { ...undo, words: `Showing ${run}, without your code.`, action: 'Back to my version' };
    if (shown?.whatIf) return { ...undo, words: `Showing ${run}.`, action: 'Undo' };
    if (this.#state.program.value === this.#state.original) return undefined;
    return {
      kind: 'reader',
      words: 'Showing your changes.',
      action: 'Back to the text’s run',
      press: () => void this.show(),
    };
  });

  get #hasOwnCode(): boolean {
    return !differsOnlyInSettings(this.#card.text.value, this.#state.original, this.#state.closeUp.settings);
  }

  /** Sets the controls. If the reader has written code, the picture runs a copy, so their code stays in the card. */
  async show(whatIf?: WhatIf): Promise<void> {
    const { original, closeUp } = this.#state;
    const program = withSettings(original, whatIf?.set ?? {}, closeUp.settings);
    const [asked, text] = [this.#asked.peek(), this.#card.text.peek()];
    // After several buttons in a row, Undo goes back to before the first.
    const before = asked?.whatIf && asked.program === text ? asked.before : text;
    this.#asked.value = { whatIf, program, before };
    // With the last two reasons, the card offers to bring back the reader's own settings.
    const reason = before === original ? 'typed' : whatIf ? 'solution' : 'reset';
    await (this.#hasOwnCode ? this.#card.preview(program) : this.#state.replace(program, reason));
  }

  async undo(): Promise<void> {
    const asked = this.#asked.peek();
    await (asked?.program === this.#card.text.peek()
      ? this.#state.replace(asked.before, 'undone')
      : this.#state.run());
    if (this.#asked.peek() === asked) this.#asked.value = undefined;
  }
}
