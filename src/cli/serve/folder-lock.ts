/** Keeps two servers from saving to the same folder. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { preparePrivateFolder } from '../server/private-folder.ts';
import { UserError } from '../user-error.ts';

/**
 * Locks the folder, creating it if needed, and returns the function that unlocks it. Each server writes its
 * lock file before it looks for others, so two that start together can't both miss each other.
 */
export function lockFolder(folder: string): () => void {
  preparePrivateFolder(folder, ['/ca.key', '/cluster.journal*', '/one-pod-*.lock']);
  const lockOf = (pid: number): string => join(folder, `one-pod-${pid}.lock`);
  const remove = (pid: number): void => rmSync(lockOf(pid), { force: true });
  writeFileSync(lockOf(process.pid), '');
  const others = readdirSync(folder)
    .map((name) => Number(/^one-pod-(\d+)\.lock$/.exec(name)?.[1]))
    .filter((pid) => pid > 0 && pid !== process.pid);
  const owner = others.find(isRunning);
  if (owner) {
    remove(process.pid);
    throw new UserError(
      `Process ${owner} is already using ${folder}. If that process isn't one-pod, delete ${lockOf(owner)}.`,
    );
  }
  others.forEach(remove);
  return () => remove(process.pid);
}

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    // A killed process still accepts signals as a zombie, until its parent reaps it.
    const status = `/proc/${pid}/status`;
    return !existsSync(status) || !/^State:\s+Z/m.test(readFileSync(status, 'utf8'));
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}
