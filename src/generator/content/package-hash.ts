/** Identifies a release of the `one-pod` package. Pages are rendered before the package is built. */
import { createHash } from 'node:crypto';
import { globSync, readFileSync, statSync } from 'node:fs';

/** Everything that the package is built from, relative to the project's root. */
const SOURCES = ['package*.json', 'scripts/*package.ts', 'src/**', 'packages/simulator/{src,node}/**'];

let cachedHash: string | undefined;

/** Returns a short hash that changes whenever the package could. */
export function hashPackageSources(): string {
  cachedHash ??= globSync(SOURCES)
    .filter((path) => statSync(path).isFile())
    .sort()
    .reduce((hash, path) => hash.update(readFileSync(path)), createHash('sha256'))
    .digest('hex')
    .slice(0, 8);
  return cachedHash;
}
