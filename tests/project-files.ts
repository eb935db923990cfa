/** Lists the files that Git would track, so that build output can't affect tests that scan the project. */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';

/**
 * Returns paths relative to `root`, with forward slashes. Uses a temporary empty repository, so that it also
 * works in a download without `.git`.
 */
export function listProjectFiles(root: string = resolve(import.meta.dirname, '..')): string[] {
  const empty = mkdtempSync(join(tmpdir(), 'one-pod-git-'));
  const git = (...args: string[]): string =>
    execFileSync('git', ['--git-dir', empty, '--work-tree', root, ...args], { cwd: root, encoding: 'utf8' });
  try {
    git('init', '--quiet');
    return git('ls-files', '--others', '--exclude-standard', '-z').split('\0').slice(0, -1);
  } finally {
    rmSync(empty, { recursive: true });
  }
}
