/** A disk cache in `.cache/` for slow build results. The key is a hash of the input and package-lock.json. */
import { createHash, type Hash } from 'node:crypto';
import { mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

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
    const file = this.#fileOf(input);
    mkdirSync(this.#folder, { recursive: true });
    // Two builds may write the same entry at once, so write a temporary file and rename it atomically.
    const tempFile = `${file}.${process.pid}`;
    writeFileSync(tempFile, content);
    renameSync(tempFile, file);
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
