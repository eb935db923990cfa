/**
 * Remembers the origin of each file that a card has held. A file can come back in many ways, such as Ctrl+Z after Reset,
 * and its origin comes back with it. A text may only do what all of its files may.
 */
import { isYaml, splitFiles } from '../../../runtime/card-text.ts';
import { shortHash } from '../../base/dom/short-hash.ts';
import { FROM_OUTSIDE, type Origin, OWN } from './origin.ts';
import { outsideTexts } from './outside-text.ts';
import type { Marks, Revision } from './revision.ts';

export const marksOf = ({ kind, waitsForRun }: Origin): Marks =>
  kind === 'own' ? { waitsForRun } : { isFromOutside: true, waitsForRun };

/** The origin of each revision. If we can't tell whether someone else's text has run, it waits. */
export const savedOrigins = (history: readonly Revision[], original?: string): Origin[] =>
  outsideTexts(history, original).map((isOutside, index) =>
    isOutside ? { kind: 'outside', waitsForRun: history[index]?.waitsForRun ?? true } : OWN,
  );

/** The same for a text in a mirror. Older copies save such a text again without its marks, so its first revision counts. */
export function mirroredOrigin(history: readonly Revision[], text: string): Origin | undefined {
  const first = history.find((revision) => revision.text === text);
  return first && (first.isFromOutside ? FROM_OUTSIDE : OWN);
}

/** The origin of a saved text that has parts from all of these. */
export function strictest(...origins: readonly Origin[]): Origin {
  if (origins.every(({ kind }) => kind === 'own')) return OWN;
  return {
    kind: 'outside',
    waitsForRun: origins.some(({ waitsForRun }) => waitsForRun),
    mayUseNetwork: origins.every(({ mayUseNetwork }) => mayUseNetwork),
  };
}

/** A pasted cluster would take too long to hash after every key. */
const YAML_CHARS_MAX = 10_000;

function filesOf(text: string): [name: string, content: string][] {
  const { first, others } = splitFiles(text);
  return [['', first], ...Object.entries(others)];
}

export class FileOrigins {
  readonly #books: readonly string[];
  readonly #filesOf: typeof filesOf;
  readonly #byFile = new Map<string, Origin>();

  /**
   * @param books the book's texts, whose files are always trusted
   * @param isOneFile a line that looks like the start of another file is only a comment
   */
  constructor(books: readonly string[], isOneFile: boolean) {
    this.#filesOf = isOneFile ? (text) => [['', text]] : filesOf;
    this.#books = books.flatMap(this.#filesOf).map(([, content]) => content);
  }

  /** A file keeps what it was allowed before. */
  remember(text: string, origin: Origin): void {
    for (const key of this.#keysOf(text)) {
      const known = this.#byFile.get(key) ?? origin;
      this.#byFile.set(key, {
        kind: known.kind === 'own' ? 'own' : origin.kind,
        waitsForRun: known.waitsForRun && origin.waitsForRun,
        mayUseNetwork: Boolean(known.mayUseNetwork || origin.mayUseNetwork),
      });
    }
  }

  /** @param ofNewFiles the origin of the files that the card has never held */
  of(text: string, ofNewFiles: Origin): Origin {
    return strictest(...this.#keysOf(text).map((key) => this.#byFile.get(key) ?? ofNewFiles));
  }

  #keysOf(text: string): string[] {
    return this.#filesOf(text)
      .filter(([, content]) => !this.#books.includes(content))
      .map(
        ([name, content]) =>
          `${content.length} ${shortHash(isYaml(name) ? content.slice(0, YAML_CHARS_MAX) : content)}`,
      );
  }
}
