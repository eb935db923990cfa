/** A file in the terminal's editor. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';

export interface FileOptions {
  readonly name: string;
  readonly text: string;
  /** Whether the editor has vi's keys. */
  readonly hasViKeys: boolean;
  /** Saves the text on every change. If it's omitted, the text only lives in the editor. */
  readonly autosave?: (text: string) => void;
}

/** A kubectl command that the editor's buttons run on the file. */
export type FileVerb = 'apply' | 'diff';

export interface EditorResult {
  /** The text as it was last saved. Undefined if it never was. */
  readonly saved: string | undefined;
  readonly verb?: FileVerb | undefined;
}

export class OpenFile {
  readonly name: string;
  readonly hasViKeys: boolean;
  readonly isAutosaved: boolean;
  readonly text: Signal<string>;
  /** Whether there are changes since the file was opened or saved. */
  readonly isChanged: ReadonlySignal<boolean>;
  readonly closed: Promise<EditorResult>;
  readonly #options: FileOptions;
  readonly #saved: Signal<string | undefined> = signal();
  #resolve: (closed: EditorResult) => void = () => {};

  constructor(options: FileOptions) {
    this.#options = options;
    this.name = options.name;
    this.hasViKeys = options.hasViKeys;
    this.isAutosaved = options.autosave !== undefined;
    this.text = signal(options.text);
    this.isChanged = computed(() => this.text.value !== (this.#saved.value ?? options.text));
    this.closed = new Promise((resolve) => {
      this.#resolve = resolve;
    });
  }

  /** Whether it's a manifest that kubectl can read by its name. */
  get canApply(): boolean {
    return this.isAutosaved && /\.(ya?ml|json)$/.test(this.name);
  }

  handleInput(text: string): void {
    this.text.value = text;
    this.#options.autosave?.(text);
  }

  save(): void {
    this.#saved.value = this.text.value;
    this.#options.autosave?.(this.text.value);
  }

  saveAndClose(verb?: FileVerb): void {
    this.save();
    this.#resolve({ saved: this.#saved.value, verb });
  }

  /** Closes the file without the changes since it was last saved. */
  discard(): void {
    if (this.isChanged.value) this.handleInput(this.#saved.value ?? this.#options.text);
    this.#resolve({ saved: this.#saved.value });
  }
}
