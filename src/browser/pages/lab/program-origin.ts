/**
 * Where one of the Lab's programs came from. A work file can bring someone else's, and everything in the Lab has a
 * network. As on a card, the origin is saved with the text's revisions, and consent lasts until a reload.
 */
import { type Signal, signal } from '@preact/signals';
import { joinFiles } from '../../../runtime/card-text.ts';
import { FileOrigins, marksOf } from '../../state/saved-work/file-origins.ts';
import { LAB_PREFIX } from '../../state/saved-work/loose-files.ts';
import { FROM_OUTSIDE, type Origin, OWN } from '../../state/saved-work/origin.ts';
import { type PageWork, pageWork } from '../../state/saved-work/page-work.ts';
import { type Revision, revise } from '../../state/saved-work/revision.ts';

/** In the Lab, a line that looks like the start of another file is only a comment. */
const asCard = (text: string): string => joinFiles({ first: text, others: {} });

export class ProgramOrigin {
  readonly origin: Signal<Origin>;
  readonly #key: string;
  readonly #work: PageWork;
  readonly #known: FileOrigins;
  #newest: Revision | undefined;

  static async open(file: string, original: string, text: string): Promise<ProgramOrigin> {
    const [key, work] = [LAB_PREFIX + file, await pageWork()];
    return new ProgramOrigin(key, work, await work.history(key), original, text);
  }

  private constructor(key: string, work: PageWork, history: Revision[], original: string, text: string) {
    this.#key = key;
    this.#work = work;
    this.#known = new FileOrigins([original]);
    this.#newest = history.at(-1);
    // "Your work" can save the same text again without `isFromOutside`, so only its first revision counts.
    const isOutside = work.trouble || history.find((revision) => revision.text === text)?.isFromOutside;
    this.origin = signal(this.#known.of(asCard(text), isOutside ? FROM_OUTSIDE : OWN));
  }

  /** An edit keeps the origin, and a text that comes back gets the one it had. */
  follow(before: string, text: string): void {
    this.#known.remember(asCard(before), this.origin.peek());
    const origin = (this.origin.value = this.#known.of(asCard(text), this.origin.peek()));
    if (origin.kind === 'own') return;
    const change = { cell: this.#key, tab: this.#work.tab, text, ...marksOf(origin) };
    this.#newest = revise(this.#newest, { ...change, reason: 'typed' }, Date.now());
    void this.#work.keep(this.#newest);
  }

  allow(): void {
    this.origin.value = { ...this.origin.peek(), waitsForRun: false, mayUseNetwork: true };
  }
}
