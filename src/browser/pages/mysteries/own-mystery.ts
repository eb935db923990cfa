/** The mystery that an instructor is writing: checks it as they type, and makes its link. Nothing in it runs. */
import { type Signal, signal } from '@preact/signals';
import { fileText } from '../../../engine/api/encoding/file-text.ts';
import { type Problem, parseMystery, READ_BYTES_MAX, textProblem } from '../../../explain/mystery/parse.ts';
import { seedsToCover } from '../../../explain/mystery/variant.ts';
import { sendOut } from '../../base/dom/way-out.ts';
import { counted } from '../../base/words/count-words.ts';
import { readDraft, saveDraft } from '../../state/saved-work/mystery-draft.ts';
import { hashOf, packFile } from './address.ts';

const CHECK_AFTER_MS = 300;

export interface Checked {
  /** The text that was checked. */
  readonly text: string;
  readonly problems: readonly Problem[];
  readonly isPlayable: boolean;
}

export class OwnMystery {
  readonly text: Signal<string>;
  readonly checked: Signal<Checked | undefined> = signal();
  readonly status: Signal<string> = signal('');
  /** Whether the browser has saved the text. */
  readonly isKept: Signal<boolean> = signal(true);
  /** The text from before a file was opened. */
  readonly replaced: Signal<string | undefined> = signal();
  readonly #example: string;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(example: string) {
    this.#example = example;
    this.text = signal(readDraft() ?? example);
    this.#check();
  }

  edited(text: string): void {
    this.text.value = text;
    this.isKept.value = saveDraft(text);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.#check(), CHECK_AFTER_MS);
  }

  replace(text: string): void {
    this.replaced.value = this.text.value;
    this.edited(text.replace(/\r\n?/g, '\n'));
  }

  /** Refuses the files that `one-pod mystery` can't read either. */
  async open(file: File): Promise<void> {
    const bytes = new Uint8Array(await file.slice(0, READ_BYTES_MAX + 1).arrayBuffer());
    const problem = textProblem(bytes);
    if (problem) this.status.value = `${file.name} wasn’t opened. ${problem}`;
    else this.replace(fileText(bytes));
  }

  /** The hash that plays this mystery. Undefined if the reader canceled. Rejects with a LinkError. */
  link(): Promise<string | undefined> {
    const text = this.text.value;
    return sendOut({ way: 'link', files: { 'mystery.yaml': text }, known: [this.#example] }, async () =>
      hashOf({ name: await packFile(text), seed: 1 }),
    );
  }

  #check(): void {
    const text = this.text.value;
    const result = parseMystery(text);
    if (!('mystery' in result)) {
      this.checked.value = { text, problems: result.problems, isPlayable: false };
      this.status.value = `This file has ${counted(result.problems.length, 'mistake')}.`;
      return;
    }
    const variants = seedsToCover(result.mystery);
    const advice = variants > 1 ? ` Try variants 1 to ${variants} to see every cause.` : '';
    this.checked.value = { text, problems: result.warnings, isPlayable: true };
    const { length } = result.warnings;
    const verdict =
      length > 0
        ? `The file can be played, but it has ${counted(length, 'warning')}.`
        : '✓ The file is valid.';
    this.status.value = verdict + advice;
  }
}
