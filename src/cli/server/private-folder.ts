/** Keeps a server's keys and data out of Git. */
import { appendFileSync, existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type KeyPair, loadOrCreateAuthority } from '@one-pod/simulator/internal/node/certificates.ts';

/**
 * Creates a folder that only its owner can read, and that Git ignores. An existing folder may have the user's
 * own files, so there, Git only ignores the files that match `patterns`, such as `/ca.key`.
 */
export function preparePrivateFolder(folder: string, patterns: readonly string[]): void {
  const isNew = mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined;
  const file = join(folder, '.gitignore');
  const lines = existsSync(file) ? readFileSync(file, 'utf8').split(/\r?\n/) : [];
  const missing = isNew ? ['*'] : patterns.filter((pattern) => !lines.includes(pattern));
  if (missing.length === 0 || lines.includes('*')) return;
  try {
    appendFileSync(file, `${lines.at(-1) ? '\n' : ''}${missing.join('\n')}\n`);
  } catch (error) {
    // A CA can come from a read-only folder, such as a mounted Secret.
    if (!['EACCES', 'EPERM', 'EROFS'].includes((error as NodeJS.ErrnoException).code ?? '')) throw error;
  }
}

/** Loads or creates the CA in a folder, and makes Git ignore its key. */
export function loadPrivateAuthority(folder: string): Promise<KeyPair> {
  preparePrivateFolder(folder, ['/ca.key']);
  return loadOrCreateAuthority(folder);
}
