/** Answers the commands that only read, at the moment that the text's picture shows. They aren't saved. */
import { computed, type ReadonlySignal, signal } from '@preact/signals';
import type { ChapterCommand } from '../../../compact/chapters/chapter-log.ts';
import { buildQuestion, onlyReads } from '../../../explain/chapters/questions.ts';
import { failureMessage } from '../../../runtime/failure.ts';
import { buildUnrunCommand } from '../../widgets/cluster/shown-log.ts';
import { connectRunService } from './background-runs.ts';
import type { ChapterCard } from './chapter-card.ts';
import type { PageModel } from './page-model.ts';

export class TextCommands {
  /** The commands that the reader has typed in this section, with their answers so far. */
  readonly answers: ReadonlySignal<readonly ChapterCommand[]>;
  readonly #model: PageModel;
  readonly #typed = signal<readonly { readonly line: string; readonly moment: number | undefined }[]>([]);

  constructor(model: PageModel, card: ChapterCard) {
    this.#model = model;
    const slot = connectRunService(card, model.book)(
      'picture',
      () => {
        const [typed, { log, range }] = [this.#typed.value, model.shown.value];
        const hasRun = typed.length > 0 && log.commands.length > 0;
        return hasRun && typed.map(({ line, moment = range?.to }) => buildQuestion(line, log, moment));
      },
      (questions, { ask }) => ask(questions),
    );
    this.answers = computed(() =>
      this.#typed.value.map(({ line }, at) => {
        const { error, failure = slot.failure.value } = model.shown.value;
        const unrun = buildUnrunCommand(line, error);
        const waiting = failure ? { ...unrun, printed: failureMessage(failure), failed: true } : unrun;
        return slot.lastResult.value?.commands[at] ?? waiting;
      }),
    );
    const forget = (): void => {
      this.#typed.value = [];
      slot.clear();
    };
    model.section.subscribe(forget);
    computed(() => model.shown.value.kind).subscribe(forget);
  }

  /**
   * Returns false if the commands are for the card's cluster, or the experiment's.
   * @param moment where the reader has moved the picture, if they have
   */
  type(lines: readonly string[], moment: number | undefined): boolean {
    const { shown, section, book } = this.#model;
    const asksFor = book.chapter.stops[section.peek().stop ?? '']?.asksFor;
    const isInText = shown.peek().kind !== 'card' && shown.peek().kind !== 'experiment';
    if (!isInText || !lines.every((line) => onlyReads(line) && line !== asksFor)) return false;
    this.#typed.value = [...this.#typed.peek(), ...lines.map((line) => ({ line, moment }))];
    return true;
  }
}
