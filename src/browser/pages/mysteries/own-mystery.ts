/** The mystery that an instructor is writing: checks it as they type, and packs it for a link. Nothing in it runs. */
import { type Signal, signal } from '@preact/signals';
import { fileText } from '../../../engine/api/encoding/file-text.ts';
import { type Problem, parseMystery, READ_BYTES_MAX, textProblem } from '../../../explain/mystery/parse.ts';
import { seedsToCover } from '../../../explain/mystery/variant.ts';
import { counted } from '../../base/words/count-words.ts';
import { readDraft, saveDraft } from '../../state/saved-work/mystery-draft.ts';
import { packFile } from './address.ts';

const CHECK_AFTER_MS = 300;

export interface Checked {
  /** The text that was checked. */
  readonly text: string;
  readonly problems: readonly Problem[];
  /** The file as part of an address, if it's valid. */
  readonly packed?: string;
}

export class OwnMystery {
  readonly text: Signal<string>;
  readonly checked: Signal<Checked | undefined> = signal();
  readonly status: Signal<string> = signal('');
  /** Whether the browser has saved the text. */
  readonly isKept: Signal<boolean> = signal(true);
  /** The text from before a file was opened. */
  readonly replaced: Signal<string | undefined> = signal();
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(example: string) {
    this.text = signal(readDraft() ?? example);
    void this.#check();
  }

  edited(text: string): void {
    this.text.value = text;
    this.isKept.value = saveDraft(text);
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => void this.#check(), CHECK_AFTER_MS);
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

  async #check(): Promise<void> {
    const text = this.text.value;
    const result = parseMystery(text);
    if (!('mystery' in result)) {
      this.checked.value = { text, problems: result.problems };
      this.status.value = `This file has ${counted(result.problems.length, 'mistake')}.`;
      return;
    }
    const packed = await packFile(text).catch((error: Error) => error);
    if (text !== this.text.value) return;
    const variants = seedsToCover(result.mystery);
    const advice = variants > 1 ? ` Try variants 1 to ${variants} to see every cause.` : '';
    this.checked.value = { text, problems: result.warnings, ...(typeof packed === 'string' && { packed }) };
    const { length } = result.warnings;
    const verdict =
      length > 0
        ? `The file can be played, but it has ${counted(length, 'warning')}.`
        : '✓ The file is valid.';
    this.status.value = typeof packed === 'string' ? verdict + advice : packed.message;
  }
}
