/**
 * A built book has its runtime in `runtime/HASH`. The hash is in the path, because static hosts ignore queries,
 * and a page's Content-Security-Policy only allows the sandbox script that it was built with.
 */
import { createHash } from 'node:crypto';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';

export const hashRuntime = (textsByName: Readonly<Record<string, string>>): string =>
  createHash('sha256')
    .update(JSON.stringify(Object.entries(textsByName).sort()))
    .digest('hex')
    .slice(0, 8);

/** Returns the runtime's folder in the built book `dist`, such as `runtime/0f3a9c21`. */
export const findRuntimePath = (dist: string): string => `runtime/${readdirSync(join(dist, 'runtime'))[0]}`;
