/** The instructor's version of one of the book's agendas. The slides only follow its text while that has no mistakes. */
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
  /** Why the last file wasn't opened, or `''`. */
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

  /** Call this once the draft has its saved text. */
  follow(): void {
    this.problems.subscribe((problems) => {
      this.refusal.value = '';
      // A browser without a database only has the text that the presenter has kept.
      const isForgotten = this.draft.trouble.peek() && this.draft.history.peek().length === 0;
      if (problems.length === 0 && !isForgotten) this.#show.useText(this.file, this.draft.text.peek());
    });
  }

  async openFile(file: File): Promise<void> {
    const text = await textOfPickedFile(file, agendaFormat);
    if (typeof text === 'string') this.draft.write(text, 'restored');
    else this.refusal.value = `${file.name} wasn’t opened. ${text.error}`;
  }
}
