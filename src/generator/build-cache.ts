/** A disk cache in `.cache/` for slow build results. The key is a hash of the input and package-lock.json. */
import { createHash, type Hash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

export class BuildCache {
  readonly #folder: string;
  #lockfileHash: Hash | undefined;

  /** @param kind the folder's name, such as `cards` */
  constructor(kind: string) {
    this.#folder = join(process.cwd(), '.cache', kind);
  }

  /** Returns the cached result for this input, or undefined on a cache miss. */
  read(input: string): Buffer | undefined {
    try {
      return readFileSync(this.#fileOf(input));
    } catch {
      return undefined;
    }
  }

  write<Content extends string | Uint8Array>(input: string, content: Content): Content {
    writeAtomically(this.#fileOf(input), content);
    return content;
  }

  #fileOf(input: string): string {
    this.#lockfileHash ??= createHash('sha256').update(
      readFileSync(join(process.cwd(), 'package-lock.json')),
    );
    const hash = this.#lockfileHash.copy().update(input).digest('hex');
    return join(this.#folder, hash.slice(0, 32));
  }
}

/** Writes a temporary file and renames it, because two builds may write the same cache entry at once. */
export function writeAtomically(file: string, content: string | Uint8Array): void {
  mkdirSync(dirname(file), { recursive: true });
  const tempFile = `${file}.${process.pid}`;
  writeFileSync(tempFile, content);
  renameSync(tempFile, file);
}
