/** The state and the actions of one checkbox that runs another step's rule on a card. */
import { computed, type ReadonlySignal } from '@preact/signals';
import { type StepRule, tickedRulesOf } from '../../../explain/step-rules.ts';
import { type Files, fileIn } from '../../../runtime/card-text.ts';
import { type AmbiguousSettingError, catchAmbiguity } from '../../pictures/close-ups/places/place.ts';
import { Draft } from '../../state/saved-work/draft.ts';
import type { Origin } from '../../state/saved-work/origin.ts';
import type { ReplacementName } from '../../state/saved-work/replacement.ts';
import type { Cell } from '../cell/cell.ts';
import { tabsOf } from '../cell/source.ts';
import { isSameRule, readRuleFiles, tickRule, untickAll, untickRule } from './tick-rule.ts';

export class RuleBox {
  readonly rule: StepRule;
  /** The draft of the rule's own card. It's only read here. */
  readonly sourceDraft: Draft;
  readonly #cell: Cell;
  readonly #original: string;

  /** @param original the book's text of the rule's own card */
  constructor(cell: Cell, rule: StepRule, original: string) {
    this.rule = rule;
    this.sourceDraft = new Draft({ key: rule.key, original });
    this.#cell = cell;
    this.#original = original;
  }

  /** The rule's files on its own card, if the reader has edited the rule there. */
  readonly #edited = computed((): Files | undefined => {
    const [text, { file }] = [this.sourceDraft.text.value, this.rule];
    const code = fileIn(text, file);
    const isEdited = code && code !== fileIn(this.#original, file);
    return isEdited ? readRuleFiles(text, file) : undefined;
  });

  /** The files that a tick or an update copies: the reader's, or else the book's. */
  readonly #current = computed(
    (): Files => this.#edited.value ?? readRuleFiles(this.#original, this.rule.file),
  );

  /** The card's last text with a copy that has changes of its own, which ticking brings back until a reset. */
  readonly #textWithEditedCopy = computed((): string | undefined => {
    const history = this.#cell.draft.history.value;
    const hasCopy = (text = ''): boolean => fileIn(text, this.rule.copy) !== undefined;
    const last = history.findLast(({ text, reason }) => reason === 'reset' || hasCopy(text))?.text;
    if (!last || !hasCopy(last)) return undefined;
    const copy = this.#copyIn(last);
    const at = history.findIndex(({ text }) => isSameRule(this.#copyIn(text), copy));
    const reason = history[at]?.reason;
    const isFromUpdateOrTick =
      reason === 'restored' || (reason === 'typed' && !hasCopy(history[at - 1]?.text));
    return isFromUpdateOrTick ? undefined : last;
  });

  readonly isTicked: ReadonlySignal<boolean> = computed(() =>
    tickedRulesOf(this.#cell.source.key, this.#cell.text.value).includes(this.rule),
  );

  get isListed(): boolean {
    return this.isTicked.value || (this.#edited.value ?? this.#textWithEditedCopy.value) !== undefined;
  }

  /** The other files that the reader has edited on the rule's own card, such as its program. They aren't copied. */
  get filesLeftBehind(): string[] {
    const { key, file } = this.rule;
    const text = untickAll(key, this.sourceDraft.text.value);
    const [source, copied] = [{ key, original: this.#original }, readRuleFiles(text, file)];
    const [now, before] = [tabsOf(source, text), tabsOf(source, this.#original)];
    return Object.keys(now).filter((name) => !(name in copied) && now[name] !== before[name]);
  }

  /** Why the box is disabled, if it is. */
  get obstacle(): string | undefined {
    const text = this.#textWith(this.isTicked.value ? undefined : this.#current.value);
    return typeof text === 'string' ? undefined : text.message;
  }

  /** Whether the rule on its own card differs from the copy as it was ticked. Later edits to the copy don't count. */
  get isOutdated(): boolean {
    if (!this.isTicked.value || this.#hasSameRule(this.#cell.text.value)) return false;
    // Going back to the book's rule is a change too, but that rule doesn't outdate someone else's.
    const wasReset = this.#cell.origin.value.kind === 'own' && this.sourceDraft.history.value.length > 0;
    if (!this.#edited.value && !wasReset) return false;
    const history = this.#cell.draft.history.value;
    const copied = history.findLast(({ text, reason }, at) => {
      const before = this.#copyIn(history[at - 1]?.text ?? '');
      return !(this.rule.copy in before) || (reason !== 'typed' && !isSameRule(before, this.#copyIn(text)));
    });
    return this.#cell.origin.value.kind === 'link' || !this.#hasSameRule(copied?.text ?? '');
  }

  /** Whether the rule's code has this name, such as a label's, outside of its comments. */
  mentions(name: string): boolean {
    const wordsOf = (text: string): string => ` ${text.match(/\w+/g)?.join(' ')} `;
    const code = Object.values(this.#current.value).join('\n');
    return wordsOf(code.replace(/\/\/.*/g, '')).includes(wordsOf(name));
  }

  toggle(): Promise<void> {
    // Unticking a copy that differs from the rule on its own card removes the reader's work, so it gets an Undo.
    if (this.isTicked.peek())
      return this.#write(undefined, this.#hasSameRule(this.#cell.text.peek()) ? undefined : 'change');
    const earlier = this.#textWithEditedCopy.peek();
    return earlier
      ? this.#write(this.#copyIn(earlier), undefined, this.#cell.draft.originOf(earlier))
      : this.#write(this.#current.peek(), undefined, this.sourceDraft.origin.peek());
  }

  update(): Promise<void> {
    return this.#write(this.#current.peek(), 'update', this.sourceDraft.origin.peek());
  }

  #copyIn(text: string): Files {
    return readRuleFiles(text, this.rule.copy);
  }

  #hasSameRule(text: string): boolean {
    return isSameRule(this.#copyIn(text), this.#current.value);
  }

  /** Returns the card's text with this copy of the rule, or with the rule unticked. */
  #textWith(copy: Files | undefined): string | AmbiguousSettingError {
    const [{ key }, text] = [this.#cell.source, this.#cell.text.value];
    return catchAmbiguity(() =>
      copy ? tickRule(key, text, this.rule, copy) : untickRule(key, text, this.rule),
    );
  }

  async #write(copy: Files | undefined, name: ReplacementName | undefined, from?: Origin): Promise<void> {
    const [{ draft }, text] = [this.#cell, this.#textWith(copy)];
    if (typeof text !== 'string') return;
    // Save a link's text first, so that the history keeps its copy.
    draft.saveShown();
    if (name) return this.#cell.replace(name, text, from);
    draft.endRevision();
    this.#cell.write(text, from);
    draft.endRevision();
  }
}
