/**
 * Controls the editor card of the "Your cluster" page. It imports the reader's exercise answers into the
 * tabs, and saves the commands that they type.
 */

import { computed, signal, untracked } from '@preact/signals';
import { challenges } from '../../../../content/cells/small/challenges/texts.ts';
import { challengeKey } from '../../../explain/course.ts';
import type { TaskStatus } from '../../../explain/task-status.ts';
import { outcomeOf } from '../../state/run/outcome.ts';
import { isCurrent } from '../../state/run/run.ts';
import { isForeign } from '../../state/saved-work/origin.ts';
import type { PageWork } from '../../state/saved-work/page-work.ts';
import type { Cell } from '../../widgets/cell/cell.ts';
import { type CardKind, QUICK_RERUNS } from '../../widgets/cell/kind.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { commandsIn, withCommands } from '../../widgets/cluster/commands-text.ts';
import {
  findAnswersToImport,
  findTabsWithOfferedAnswers,
  type TabSources,
  tabOriginLabels,
  tabOriginOf,
} from './answers.ts';
import { tabsIn, withTabs } from './cluster-text.ts';
import { ClusterWork, mayHaveIsolatedStorage, whenWorkChanges } from './cluster-work.ts';

export class ClusterCard {
  readonly cell: Cell;
  /** The result of the last challenge check, with the card's text at that time. */
  readonly checked = signal<(TaskStatus & { readonly text: string }) | undefined>(undefined);
  /** How many checks are under way. */
  readonly checking = signal(0);
  readonly #work = signal<ClusterWork | undefined>(undefined);

  constructor(createCell: (kind: CardKind) => Cell) {
    const cell = createCell({
      isCompact: true,
      scrollsCode: true,
      reruns: QUICK_RERUNS,
      reset: { isOfTab: true, findText: ({ tabs }) => this.#textAfterReset(fileNameOf(tabs.file)) },
      readWork: (work) => this.#loadWork(work),
    });
    this.cell = cell;
    const keys = challenges.map(({ id }) => challengeKey(id));
    cell.tasks.judgeWith({
      keys,
      judge: (result) => (result && outcomeOf(result).kind === 'failed' ? undefined : this.#judge(keys)),
      isPending: () => this.checking.value > 0,
      hasStarted: () => this.checked.value !== undefined || cell.text.value !== cell.source.original,
      focus: () => this.checked.value?.key ?? '',
    });
  }

  get sources(): TabSources {
    return this.#work.value?.sources ?? { book: tabsIn(this.cell.source.original), passed: {}, taken: {} };
  }

  /** The card's text, or the last trusted text while it shows someone else's code that hasn't been run. */
  get trustedText(): string {
    if (!this.cell.origin.value.waitsForRun) return this.cell.text.value;
    return this.#work.value?.trustedTextIn(this.cell.draft.history.value) ?? this.cell.source.original;
  }

  labelFor(tab: string): string {
    const owner = tabOriginOf(this.cell.text.value, tab, this.sources);
    if (owner !== 'edited' || !isForeign(this.cell.origin.value)) return tabOriginLabels[owner];
    return this.cell.origin.value.kind === 'link' ? 'from the link' : 'sent in';
  }

  /** A challenge is only judged when the reader presses Check. That holds until they change more than commands. */
  #judge(keys: readonly string[]): TaskStatus[] {
    const { text = '', ...checked } = this.checked.value ?? { key: '', state: 'trying', sentence: '' };
    const isChecked = isCurrent({ code: withCommands(text, []) }, withCommands(this.cell.text.value, []));
    return keys.map((key) =>
      isChecked && key === checked.key ? checked : { key, state: 'trying', sentence: 'Not checked yet.' },
    );
  }

  /** Updates the list of commands, and reruns the cluster. If commands are removed, Undo brings them back. */
  async changeCommands(change: (old: string[]) => string[]): Promise<void> {
    const { cell } = this;
    await cell.whenOpen();
    const old = commandsIn(cell.text.peek());
    const commands = change(old);
    const text = withCommands(cell.text.peek(), commands);
    if (old.every((line, index) => commands[index] === line)) cell.write(text);
    else cell.replace('change', text);
    await cell.run({ purpose: 'typing' });
  }

  /** Resets a tab to the reader's last passing answer, or to the book's text if there's none. */
  resetTab(tab: string): void {
    const text = this.#textAfterReset(tab);
    this.cell.openChangedFile(text);
    this.cell.replace('reset', text);
  }

  #textAfterReset(tab: string): string {
    return withTabs(this.cell.text.value, {
      [tab]: this.sources.passed[tab] ?? this.sources.book[tab] ?? '',
    });
  }

  /**
   * Loads the reader's saved work, imports their answers, and watches for changes. Links and handouts only
   * open afterward, so the answers never end up in their text.
   */
  async #loadWork(saved: PageWork): Promise<void> {
    const { draft } = this.cell;
    const work = new ClusterWork(saved, this.cell.source.original);
    const read = async (): Promise<void> => {
      await work.load();
      this.#work.value = work;
      for (const [tab, answer] of Object.entries(work.sources.passed))
        draft.rememberOrigin(answer, work.originOfAnswer(tab));
      this.#importAnswers();
      if (this.#isStale) this.cell.runs.rerunAfterPause();
    };
    await read();
    whenWorkChanges(saved, read);
    // A reset may have put an answer into a tab, which the notes have to record.
    computed(() => draft.replacement?.at).subscribe(() => untracked(() => this.#importAnswers()));
    if (mayHaveIsolatedStorage())
      this.cell.notices.show('pages', {
        tone: 'plain',
        message:
          'Opened from a file, Firefox doesn’t let this page read your answers. Paste them into their tabs.',
      });
    computed(() => this.offered.join()).subscribe(() => this.#offerAnswers());
  }

  get #canImportAnswers(): boolean {
    return !isForeign(this.cell.origin.value) && !this.cell.origin.value.waitsForRun;
  }

  get #isStale(): boolean {
    return (
      this.cell.text.peek() !== (this.cell.state.started.peek()?.cell?.code ?? this.cell.source.original)
    );
  }

  /** The tabs for which the page offers to import the reader's passing answer. */
  get offered(): string[] {
    return this.#canImportAnswers ? findTabsWithOfferedAnswers(this.cell.text.value, this.sources) : [];
  }

  #importAnswers(): void {
    const answers = findAnswersToImport(this.cell.text.peek(), this.sources);
    if (!this.#canImportAnswers || Object.keys(answers).length === 0) return;
    const text = withTabs(this.cell.text.peek(), answers);
    if (text !== this.cell.text.peek()) this.cell.write(text);
    this.#work.peek()?.recordImportedAnswers(answers);
  }

  #offerAnswers(): void {
    const { offered } = this;
    const actions = offered.map((tab) => ({
      label: offered.length > 1 ? `Use my ${tab}` : 'Use my answer',
      press: () => void this.resetTab(tab),
    }));
    const words = `Your last passing answer differs from ${new Intl.ListFormat('en').format(offered)} here.`;
    this.cell.notices.show(
      'answers',
      offered.length > 0 ? { tone: 'plain', message: words, actions } : undefined,
    );
  }
}
