/**
 * Remembers the origin of each file that a card has held: whether it's the reader's code or someone else's,
 * and what it may do. So a restored file, as after Reset and Ctrl+Z, is trusted as much as before. A card's
 * text holds all of its files, and only gets the permissions that they all have.
 */
import { isYaml } from '../../../runtime/card-text.ts';
import { shortHash } from '../../base/dom/short-hash.ts';
import { filesByName } from './file-edits.ts';
import { type Origin, OWN } from './origin.ts';
import type { OriginMarks } from './revision.ts';

export const marksOf = ({ kind, waitsForRun }: Origin): OriginMarks =>
  kind === 'own' ? { waitsForRun } : { isFromOutside: true, waitsForRun };

export const savedOrigin = (marks: OriginMarks | undefined): Origin =>
  marks?.isFromOutside ? { kind: 'outside', waitsForRun: marks.waitsForRun } : OWN;

/** Combines several origins into the most restrictive one, for a text with parts from each. */
export function strictestOrigin(...origins: readonly Origin[]): Origin {
  if (origins.every(({ kind }) => kind === 'own')) return OWN;
  return {
    kind: 'outside',
    waitsForRun: origins.some(({ waitsForRun }) => waitsForRun),
    mayUseNetwork: origins.every(({ mayUseNetwork }) => mayUseNetwork),
  };
}

/** How much of a YAML file is hashed. A whole pasted cluster would be too slow to hash on every keystroke. */
const YAML_CHARS_MAX = 10_000;

export class FileOrigins {
  readonly #bookFiles: readonly string[];
  readonly #key: string;
  readonly #byFile = new Map<string, Origin>();

  /** @param bookTexts the book's texts, whose files are always trusted */
  constructor(key: string, bookTexts: readonly string[]) {
    this.#key = key;
    this.#bookFiles = bookTexts.flatMap((text) => Object.values(filesByName(key, text)));
  }

  /** Records the origin of each file in `text`. A known file never loses a permission. */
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

  /** Returns the strictest origin among the text's files. Unknown files count as `ofNewFiles`. */
  of(text: string, ofNewFiles: Origin): Origin {
    return strictestOrigin(...this.#keysOf(text).map((key) => this.#byFile.get(key) ?? ofNewFiles));
  }

  #keysOf(text: string): string[] {
    return Object.entries(filesByName(this.#key, text))
      .filter(([, content]) => !this.#bookFiles.includes(content))
      .map(
        ([name, content]) =>
          `${content.length} ${shortHash(isYaml(name) ? content.slice(0, YAML_CHARS_MAX) : content)}`,
      );
  }
}
