/** The folders in which a server keeps its keys and data. */
import { mkdirSync } from 'node:fs';
import { type KeyPair, loadOrCreateAuthority } from '@one-pod/simulator/internal/node/certificates.ts';
import { addToGitignore } from './gitignore.ts';

/**
 * Creates a folder that only its owner can read, and that Git ignores. An existing folder may have the user's
 * own files, so there, Git only ignores the files that match `patterns`, such as `/ca.key`.
 */
export function preparePrivateFolder(folder: string, patterns: readonly string[]): void {
  const isNew = mkdirSync(folder, { recursive: true, mode: 0o700 }) !== undefined;
  addToGitignore(folder, isNew ? ['*'] : patterns);
}

/** Loads or creates the CA in a folder, and makes Git ignore its key. */
export function loadPrivateAuthority(folder: string): Promise<KeyPair> {
  preparePrivateFolder(folder, ['/ca.key']);
  return loadOrCreateAuthority(folder);
}
