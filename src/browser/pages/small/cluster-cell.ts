/** The card of "Your cluster". It takes the reader's answers into its tabs, and keeps their commands. */
import { computed, signal } from '@preact/signals';
import type { TaskVerdict } from '../../../cli/workshop/class/shared-code.ts';
import { Cell, type RunOptions } from '../../widgets/cell/cell.ts';
import { FROM_OUTSIDE, isForeign } from '../../widgets/cell/origin.ts';
import type { SavedText } from '../../widgets/cell/saved-text.ts';
import { fileNameOf } from '../../widgets/cell/source.ts';
import { answersToTake, offeredAnswers, type Sources, whose } from './answers.ts';
import { commandsIn, tabsIn, withCommands, withTabs } from './cluster-text.ts';
import { ClusterWork, mayLackOtherPages, whenWorkChanges } from './cluster-work.ts';

/** A run that's stopped loses its warm worker, so the next one waits this long for it to end. */
const PATIENCE_MS = 600;

export class ClusterCell extends Cell {
  /** The last check of a challenge, and the text that it checked. */
  readonly checked = signal<(TaskVerdict & { readonly text: string }) | undefined>(undefined);
  /** Resolves when the check that's under way has set `checked`. */
  checking: Promise<void> | undefined;
  readonly #work = signal<ClusterWork | undefined>(undefined);
  #opening: Promise<void> | undefined;
  #underWay: Promise<void> | undefined;
  #runsAskedFor = 0;

  get sources(): Sources {
    return this.#work.value?.sources ?? { book: tabsIn(this.source.original), passed: {}, taken: {} };
  }

  /** What's in the tabs, unless that's someone else's code that hasn't run. */
  get trustedText(): string {
    if (!this.origin.value.waitsForRun) return this.text.value;
    return this.#work.value?.trustedTextIn(this.saved.value?.history.value ?? []) ?? this.source.original;
  }

  override noteOn(tab: string): string {
    const words = whose(this.text.value, tab, this.sources);
    if (words !== 'edited' || !isForeign(this.origin.value)) return words;
    return this.origin.value.kind === 'link' ? 'from the link' : 'sent in';
  }

  override async lastVerdict(): Promise<TaskVerdict | undefined> {
    await this.checking;
    const checked = this.checked.value;
    const isCurrent = checked && withCommands(checked.text, []) === withCommands(this.text.value, []);
    return isCurrent ? { task: checked.task, verdict: checked.verdict } : undefined;
  }

  /** Runs take turns, so there's no need to wait for the end of a word. */
  protected override get pauseMs(): number {
    return 20;
  }

  override async run(options: RunOptions = {}): Promise<void> {
    this.cancelRerun();
    const turn = ++this.#runsAskedFor;
    if (options.trigger === 'typing') {
      await Promise.race([this.#underWay, new Promise((resolve) => setTimeout(resolve, PATIENCE_MS))]);
      if (turn !== this.#runsAskedFor) return;
    }
    this.#underWay = super.run(options);
    await this.#underWay;
  }

  /** With the reason `restored`, Undo brings the old commands back. */
  async changeCommands(change: (old: string[]) => string[], reason: 'typed' | 'restored'): Promise<void> {
    await this.keep();
    await this.write(withCommands(this.text.peek(), change(commandsIn(this.text.peek()))), reason);
    await this.run({ trigger: 'typing' });
  }

  /** Gives a tab the reader's last passing answer, or else the book's text. */
  async startTabOver(tab: string): Promise<void> {
    await this.change(withTabs(this.text.peek(), { [tab]: this.#startOf(tab) }), 'restored');
    this.#takeAnswers();
  }

  /** Reset only affects the open tab. */
  override get resetLabel(): string | undefined {
    if (isForeign(this.origin.value)) return undefined;
    if (this.saved.value?.undoable) return 'Undo';
    return this.openText.value === this.#startOf(fileNameOf(this.file)) ? undefined : 'Reset tab';
  }

  override reset(): Promise<void> {
    return this.saved.peek()?.undoable ? super.reset() : this.startTabOver(fileNameOf(this.file));
  }

  #startOf(tab: string): string {
    return this.sources.passed[tab] ?? this.sources.book[tab] ?? '';
  }

  /** Links and handouts wait for this, so the answers never end up in their text. */
  override async keep(): Promise<SavedText | undefined> {
    const saved = await super.keep();
    if (saved) this.#opening ??= this.#open(saved);
    await this.#opening;
    return saved;
  }

  async #open(saved: SavedText): Promise<void> {
    const work = new ClusterWork(saved.work, this.source.original);
    const read = async (): Promise<void> => {
      await work.read();
      this.#work.value = work;
      for (const [tab, answer] of Object.entries(work.sources.passed))
        saved.origins.remember(answer, work.originOfAnswer(tab));
      // For a text from an earlier release, the notes say whether it waits for Run.
      if (
        saved.text &&
        saved.history.peek().at(-1)?.waitsForRun === undefined &&
        !isForeign(this.origin.peek())
      ) {
        if (work.notes.beforeLink === undefined) this.allowRuns();
        else this.origin.value = FROM_OUTSIDE;
      }
      this.#takeAnswers();
      if (this.#isStale) this.rerunAfterPause();
    };
    await read();
    whenWorkChanges(saved.work, read);
    if (mayLackOtherPages())
      this.notices.show('pages', {
        tone: 'plain',
        words:
          'Opened from a file, Firefox doesn’t let this page read your answers. Paste them into their tabs.',
      });
    this.origin.subscribe(() => {
      // After a link or a submission, the reader's own text runs again.
      queueMicrotask(() => this.#isStale && !this.running.peek() && this.rerunAfterPause());
    });
    computed(() => this.offered.join()).subscribe(() => this.#offerAnswers());
  }

  get #takesAnswers(): boolean {
    return !isForeign(this.origin.value) && !this.origin.value.waitsForRun;
  }

  get #isStale(): boolean {
    return this.text.peek() !== (this.store.latest.peek()?.cell?.code ?? this.source.original);
  }

  /** The tabs for which the reader has another answer. */
  get offered(): string[] {
    return this.#takesAnswers ? offeredAnswers(this.text.value, this.sources) : [];
  }

  #takeAnswers(): void {
    const answers = answersToTake(this.text.peek(), this.sources);
    if (!this.#takesAnswers || Object.keys(answers).length === 0) return;
    const text = withTabs(this.text.peek(), answers);
    if (text !== this.text.peek()) void this.write(text, 'typed');
    this.#work.peek()?.noteTaken(answers);
  }

  #offerAnswers(): void {
    const { offered } = this;
    const actions = offered.map((tab) => ({
      label: offered.length > 1 ? `Use my ${tab}` : 'Use my answer',
      press: () => void this.startTabOver(tab),
    }));
    const words = `Your last passing answer differs from ${new Intl.ListFormat('en').format(offered)} here.`;
    this.notices.show('answers', offered.length > 0 ? { tone: 'plain', words, actions } : undefined);
  }
}
