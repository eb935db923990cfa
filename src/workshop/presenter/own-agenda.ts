/** The instructor's editable copy of a built-in agenda. The slides use its last valid text. */
import { computed, type ReadonlySignal, type Signal, signal } from '@preact/signals';
import { agendaKey } from '../../browser/state/saved-work/agendas.ts';
import { Draft } from '../../browser/state/saved-work/draft.ts';
import type { Problem } from '../../explain/yaml-file/file-format.ts';
import { textOfPickedFile } from '../../explain/yaml-file/file-text.ts';
import type { BookAgenda } from '../agenda/catalog.ts';
import { agendaFormat } from '../agenda/format.ts';
import { parseAgenda } from '../agenda/parse.ts';
import type { Show } from './show.ts';

export class OwnAgenda {
  readonly file: BookAgenda;
  readonly draft: Draft;
  readonly problems: ReadonlySignal<readonly Problem[]>;
  /** The error message if the last file couldn't be opened, or `''`. */
  readonly refusal: Signal<string> = signal('');
  readonly #show: Show;

  constructor(show: Show, file: BookAgenda) {
    this.#show = show;
    this.file = file;
    this.draft = new Draft({ key: agendaKey(file.id), original: file.text });
    this.problems = computed(() => {
      const parsed = parseAgenda(this.draft.text.value, show.catalog.value);
      return 'problems' in parsed ? parsed.problems : [];
    });
  }

  /** Starts applying each valid edit to the slides. Call this after the draft has loaded its saved text. */
  follow(): void {
    this.problems.subscribe((problems) => {
      this.refusal.value = '';
      // If the browser's database is unavailable, the draft starts from the book's text. Don't let that
      // overwrite the edited text in the presenter's state.
      const isDraftLost = this.draft.trouble.peek() && this.draft.history.peek().length === 0;
      if (problems.length === 0 && !isDraftLost) this.#show.useText(this.file, this.draft.text.peek());
    });
  }

  async openFile(file: File): Promise<void> {
    const text = await textOfPickedFile(file, agendaFormat);
    if (typeof text === 'string') this.draft.write(text, 'restored');
    else this.refusal.value = `${file.name} wasn’t opened. ${text.error}`;
  }
}
