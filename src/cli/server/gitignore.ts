/** Keeps the files that a server writes, such as keys, out of Git. */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** Adds the missing `patterns`, such as `/ca.key`, to the folder's `.gitignore`, and creates that file if needed. */
export function addToGitignore(folder: string, patterns: readonly string[]): void {
  const file = join(folder, '.gitignore');
  try {
    const lines = existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
    const missing = patterns.filter((pattern) => !lines.includes(pattern));
    if (missing.length === 0 || lines.findLast(Boolean) === '*') return;
    appendFileSync(file, `${lines.at(-1) ? '\n' : ''}${missing.join('\n')}\n`);
  } catch (error) {
    // A CA can come from a read-only folder, such as a mounted Secret.
    if (!['EACCES', 'EPERM', 'EROFS'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}
