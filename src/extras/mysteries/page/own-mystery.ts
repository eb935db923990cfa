/** The mystery that an instructor is writing: checks it as they type, and makes its link. Nothing in it runs. */
import { type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { confirmAndShare } from '../../../browser/base/dom/confirm-share.ts';
import { Draft } from '../../../browser/state/saved-work/draft.ts';
import { FROM_OUTSIDE } from '../../../browser/state/saved-work/origin.ts';
import { MYSTERY_KEY } from '../../../browser/state/saved-work/text-keys.ts';
import { formatCount } from '../../../explain/wording/format-count.ts';
import type { YamlProblem } from '../../../explain/yaml-file/file-format.ts';
import { readPickedFile } from '../../../explain/yaml-file/file-text.ts';
import { mysteryFormat, parseMystery } from '../core/parse.ts';
import { seedsToCover } from '../core/variant.ts';
import { formatMysteryHash, packFile } from './address.ts';

const CHECK_AFTER_MS = 300;

export interface MysteryValidation {
  /** The text that was checked. */
  readonly text: string;
  readonly problems: readonly YamlProblem[];
  readonly isPlayable: boolean;
}

export class MysteryEditor {
  readonly draft: Draft;
  readonly text: ReadonlySignal<string>;
  readonly checked: Signal<MysteryValidation | undefined> = signal();
  readonly status: Signal<string> = signal('');
  readonly #example: string;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(example: string) {
    this.#example = example;
    this.draft = new Draft({ key: MYSTERY_KEY, original: example });
    this.text = this.draft.text;
    this.#check();
    this.text.subscribe((text) => {
      clearTimeout(this.#timer);
      if (text !== this.checked.peek()?.text) this.#timer = setTimeout(() => this.#check(), CHECK_AFTER_MS);
    });
  }

  replace(text: string): void {
    this.draft.replace('new file', text.replace(/\r\n?/g, '\n'), FROM_OUTSIDE);
  }

  /** Loads a file into the editor. Like `one-pod mystery`, it refuses one that's too large or isn't text. */
  async open(file: File): Promise<void> {
    const text = await readPickedFile(file, mysteryFormat);
    if (typeof text === 'string') this.replace(text);
    else this.status.value = `${file.name} wasn’t opened. ${text.error}`;
  }

  /**
   * Creates the URL hash for sharing this mystery, or returns undefined if the user cancels. Rejects with a
   * LinkError if it's too long.
   */
  createLinkHash(): Promise<string | undefined> {
    const text = this.text.value;
    return confirmAndShare(
      { way: 'link', files: { 'mystery.yaml': text }, known: [this.#example] },
      async () => formatMysteryHash({ name: await packFile(text), seed: 1 }),
    );
  }

  #check(): void {
    const text = this.text.value;
    const result = parseMystery(text);
    if (!('mystery' in result)) {
      this.checked.value = { text, problems: result.problems, isPlayable: false };
      this.status.value = `This file has ${formatCount(result.problems.length, 'mistake')}.`;
      return;
    }
    const variants = seedsToCover(result.mystery);
    const advice = variants > 1 ? ` Try variants 1 to ${variants} to see every cause.` : '';
    this.checked.value = { text, problems: result.warnings, isPlayable: true };
    const { length } = result.warnings;
    const verdict =
      length > 0
        ? `The file can be played, but it has ${formatCount(length, 'warning')}.`
        : '✓ The file is valid.';
    this.status.value = verdict + advice;
  }
}
