/**
 * The state of one program on the page: its text, its status and its last result. `card.tsx` draws it, and
 * `run-cell.ts` runs it. Saving and the editor load when they're first needed.
 */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { CheckResult } from '../../../programs/checks.ts';
import type { CellError, Output, Program } from '../../../programs/protocol.ts';
import type { Part } from '../../state/change/sentence.ts';
import type { PageStore } from '../../state/run/page-store.ts';
import type { Reason } from '../../state/saved-work/revision.ts';
import type { Editor, EditorModule } from '../editor/editor.ts';
import { Notices } from './notices.tsx';
import type { SavedText } from './saved-text.ts';
import { type CellSource, fileNameOf, programWith, yamlOf } from './source.ts';

export interface Status {
  readonly words: string;
  readonly tone: 'running' | 'done' | 'solved' | 'failed';
}

export interface Result {
  /** The text that ran. */
  readonly code: string;
  readonly outputs: readonly Output[];
  /** The run's ID in the store. Undefined for a result from an earlier visit. */
  readonly run?: number;
  /** The reader pressed Run, as opposed to using a control in the picture. */
  readonly wasAskedFor?: boolean;
  /** The bold sentence, and the one for the run without the reader's change. */
  readonly sentence?: readonly Part[] | undefined;
  readonly sentenceWithout?: readonly Part[] | undefined;
  /** What else the reader should know, below the output. */
  readonly note?: string | undefined;
}

export class Cell {
  readonly source: CellSource;
  readonly store: PageStore;
  /** The step that the program belongs to, or 0. */
  readonly step: number;
  readonly text = signal('');
  /** The text came from a link, and the reader hasn't changed it yet. It isn't saved. */
  readonly isForeign = signal(false);
  /** Undefined is the book's seed. */
  readonly seed = signal<number | undefined>(undefined);
  readonly status = signal<Status | undefined>(undefined);
  readonly notices = new Notices();
  /** Stops the run that's under way. */
  readonly running = signal<AbortController | undefined>(undefined);
  readonly result = signal<Result | undefined>(undefined);
  /** The program can't run here, so the card shows what it printed during the build. */
  readonly showsBookOutput = signal(false);
  readonly checks = signal<readonly CheckResult[]>([]);
  readonly isSolved = signal(false);
  /** Something that's open below the buttons, such as a shell. */
  readonly panel = signal<ComponentChildren>(undefined);
  readonly saved = signal<SavedText | undefined>(undefined);
  /** Creates the editor. The card calls it once this is set, and puts the editor into `editor`. */
  readonly createEditor = signal<EditorModule['createEditor'] | undefined>(undefined);
  readonly editor = signal<Editor | undefined>(undefined);
  /** The same for the last run, even after it has ended. The next run aborts it, to stop what still listens. */
  lastRun: AbortController | undefined;
  #saving: Promise<SavedText | undefined> | undefined;

  constructor(source: CellSource, store: PageStore, step = 0) {
    this.source = source;
    this.store = store;
    this.step = step;
    this.text.value = source.original;
    for (const [path, text] of Object.entries(programWith(source, source.original).files))
      store.runtimes.rememberTypes(text, source.types?.[path]);
  }

  /** The file that the reader sees and edits. */
  get file(): string {
    return yamlOf(this.source, this.text.value)?.name ?? this.source.opens ?? this.source.key;
  }

  get program(): Program {
    return programWith(this.source, this.text.peek());
  }

  /** The last run's errors in this file. An error goes away when the reader changes its line. */
  get errors(): readonly (CellError & { readonly line: number })[] {
    const { outputs = [], code = '', run } = this.result.value ?? {};
    if (run === undefined) return [];
    const [before, now] = [code.split('\n'), this.text.value.split('\n')];
    return outputs.flatMap((output) => {
      if (output.kind !== 'error') return [];
      const { line, file = this.file } = output.error;
      const isHere = line !== undefined && fileNameOf(file) === fileNameOf(this.file);
      return isHere && before[line - 1] === now[line - 1] ? [{ ...output.error, line }] : [];
    });
  }

  say(words: string, tone: Status['tone']): void {
    this.status.value = { words, tone };
  }

  /** Loads a part of the site. If that fails, the card says so, and the result is undefined. */
  async load<Part>(what: string, load: () => Promise<Part>): Promise<Part | undefined> {
    try {
      return await load();
    } catch (error) {
      console.warn(error);
      const words = `Couldn't load ${what}. Check your connection and reload.`;
      this.notices.show('load', { tone: 'warning', words });
      this.say("Couldn't load", 'failed');
      return undefined;
    }
  }

  /** Shows the reader's saved text, and saves their edits from then on. */
  async keep(): Promise<SavedText | undefined> {
    this.#saving ??= this.load('your saved program', async () =>
      (await import('./saved-text.ts')).SavedText.open(this),
    );
    this.saved.value = await this.#saving;
    if (!this.saved.value) this.#saving = undefined;
    return this.saved.value;
  }

  /** Replaces the text, and saves it. */
  async write(text: string, reason: Reason): Promise<void> {
    const saved = this.saved.peek() ?? (await this.keep());
    if (saved) saved.write(text, reason);
    else this.text.value = text;
  }

  /** Brings back the book's text, or undoes the last replacement. */
  async reset(): Promise<void> {
    const saved = await this.keep();
    if (saved?.undoable) {
      saved.write(saved.history.value.at(-2)?.text ?? this.source.original, 'undone');
      this.say('Your program is back', 'done');
    } else {
      await this.write(this.source.original, 'reset');
      this.say('Reset to the original', 'done');
    }
  }

  /** Opens the editor, at a line if there is one. Undefined if it couldn't be loaded. */
  async edit(line?: number, column = 1): Promise<Editor | undefined> {
    if (!this.editor.peek()) await this.loadEditor();
    const editor = this.editor.peek();
    editor?.focus();
    if (line !== undefined) editor?.reveal(line, column);
    return editor;
  }

  /** Loads the editor that the reader has chosen, and waits until the card has drawn it. */
  async loadEditor(): Promise<void> {
    this.say('Loading the editor…', 'running');
    const keeping = this.keep();
    // Without a network both fail. The editor fails last, so the card names what the reader asked for.
    const module = await this.load('the editor', () =>
      import('../editor/load-editor.ts')
        .then(({ editorKind, loadEditor }) => loadEditor(editorKind(this.source)))
        .finally(() => keeping),
    );
    if (!module) return;
    this.createEditor.value = module.createEditor;
    this.status.value = undefined;
    // Preact draws in a microtask, so one task later the editor is there.
    await new Promise((resolve) => setTimeout(resolve));
  }
}
