/** The instructor's editable copy of a built-in agenda. The slides use its last valid text. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { agendaKey } from '../../browser/state/saved-work/agendas.ts';
import { Draft } from '../../browser/state/saved-work/draft.ts';
import { savedImages } from '../../browser/state/saved-work/images.ts';
import type { YamlProblem } from '../../explain/yaml-file/file-format.ts';
import type { BookAgenda } from '../agenda/catalog.ts';
import { type ParsedAgenda, parseAgenda } from '../agenda/parse.ts';
import type { Slideshow } from './show.ts';

export interface DroppedFiles {
  readonly files: readonly File[];
  /** The pointer's position, if the files were dropped on the editor's text. */
  readonly point: { readonly x: number; readonly y: number } | undefined;
}

export class EditableAgenda {
  readonly file: BookAgenda;
  readonly draft: Draft;
  /** The draft as an agenda. Undefined while it has problems. */
  readonly parsed: ReadonlySignal<ParsedAgenda | undefined>;
  readonly problems: ReadonlySignal<readonly YamlProblem[]>;
  /** A message about the last file, such as why it couldn't be opened. The next edit resets it to `''`. */
  readonly fileMessage: Signal<string> = signal('');
  /** Files that were dropped on the presenter, until the editor has loaded and opens them. */
  readonly dropped: Signal<DroppedFiles | undefined> = signal(undefined);
  readonly #show: Slideshow;

  constructor(show: Slideshow, file: BookAgenda) {
    this.#show = show;
    this.file = file;
    this.draft = new Draft({ key: agendaKey(file.id), original: file.text });
    const result = computed(() => parseAgenda(this.draft.text.value, show.catalog.value, savedImages.value));
    this.parsed = computed(() => ('agenda' in result.value ? result.value : undefined));
    this.problems = computed(() => ('problems' in result.value ? result.value.problems : []));
  }

  /** Starts applying each valid edit to the slides. Call this after the draft has loaded its saved text. */
  syncToSlides(): void {
    this.problems.subscribe((problems) => {
      this.fileMessage.value = '';
      // If the browser's database is unavailable, the draft starts from the book's text. Don't let that
      // overwrite the edited text in the presenter's state.
      const isDraftLost = this.draft.hasStorageError && this.draft.history.peek().length === 0;
      if (problems.length === 0 && !isDraftLost) this.#show.setAgendaText(this.file, this.draft.text.peek());
    });
  }
}
