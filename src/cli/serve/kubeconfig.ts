/** Writes the kubeconfig for `one-pod serve`. */
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { NAME } from '@one-pod/simulator/internal/node/kubeconfig-text.ts';
import { type Document, isMap, isSeq, parseDocument } from 'yaml';
import { addToGitignore } from '../server/gitignore.ts';
import { UserError } from '../user-error.ts';

const AUTHORITY = ['clusters', 0, 'cluster', 'certificate-authority-data'];

/**
 * Writes a kubeconfig that only its owner can read, and that Git ignores. Keeps the users and contexts that were
 * added to it. Throws a UserError rather than change a file that one-pod didn't write.
 */
export function writeKubeconfig(path: string, text: string): void {
  const saved = readSavedConfig(path);
  mkdirSync(dirname(path), { recursive: true });
  // Escape the characters that are special in a pattern, as in `dev[1].yaml`.
  addToGitignore(dirname(path), [`/${basename(path).replace(/[\\*?[ ]/g, '\\$&')}`]);
  const tempPath = `${path}.${process.pid}`;
  writeFileSync(tempPath, saved ? updateConfig(saved, parseDocument(text)) : text, { mode: 0o600 });
  renameSync(tempPath, path);
}

function readSavedConfig(path: string): Document | undefined {
  if (!existsSync(path)) return undefined;
  if (statSync(path).isFile()) {
    const text = readFileSync(path, 'utf8');
    if (text.trim() === '') return undefined;
    const config = parseDocument(text, { version: '1.1' });
    const isOurs = config.getIn(['clusters', 0, 'name']) === NAME && !config.hasIn(['clusters', 1]);
    if (isOurs && config.errors.length === 0) return config;
  }
  throw new UserError(
    `${path} already exists and isn't only for one-pod. Choose another file with --kubeconfig.`,
  );
}

/** Copies the entries called `one-pod` from `fresh` to `saved`, and returns the resulting text. */
function updateConfig(saved: Document, fresh: Document): string {
  // A new cluster rejects the other users' credentials, and may lack the context's namespace.
  const isNewCluster = saved.getIn(AUTHORITY) !== fresh.getIn(AUTHORITY);
  for (const section of ['clusters', 'users', 'contexts']) {
    const list = saved.get(section);
    const entries = isSeq(list) ? list.items : [];
    const others = entries.filter((entry) => !isMap(entry) || entry.get('name') !== NAME);
    if (section === 'contexts' && !isNewCluster && others.length < entries.length) continue;
    saved.set(section, saved.createNode([fresh.getIn([section, 0]), ...others]));
  }
  if (isNewCluster || !saved.get('current-context')) saved.set('current-context', NAME);
  return String(saved);
}
