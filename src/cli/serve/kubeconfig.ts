/** Writes the kubeconfig for `one-pod serve`. */
import { existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { NAME } from '@one-pod/simulator/internal/node/kubeconfig-text.ts';
import { parseDocument } from 'yaml';
import { UserError } from '../user-error.ts';

/**
 * Writes a kubeconfig that only its owner can read. Throws a UserError rather than replace a file that
 * one-pod didn't write.
 */
export function writeKubeconfig(path: string, text: string): void {
  if (existsSync(path) && !(statSync(path).isFile() && isReplaceable(readFileSync(path, 'utf8'))))
    throw new UserError(
      `${path} already exists and isn't only for one-pod. Choose another file with --kubeconfig.`,
    );
  mkdirSync(dirname(path), { recursive: true });
  const tempPath = `${path}.${process.pid}`;
  writeFileSync(tempPath, text, { mode: 0o600 });
  renameSync(tempPath, path);
}

function isReplaceable(text: string): boolean {
  const config = parseDocument(text);
  return (
    text.trim() === '' || (config.getIn(['clusters', 0, 'name']) === NAME && !config.hasIn(['clusters', 1]))
  );
}
