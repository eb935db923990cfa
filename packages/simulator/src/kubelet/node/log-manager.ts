/**
 * Rotates the logs of running containers, and has the runtime create a missing log file again.
 * Source: pkg/kubelet/logs/container_log_manager.go, 1.36.4.
 */
import { isLongerThan } from '../../api/encoding/utf8-length.ts';
import { quantityValue } from '../../api/quantities.ts';
import {
  baseName,
  type Directory,
  file,
  makeDirectories,
  nodeAt,
  parentOf,
  type RegularFile,
} from '../../linux/files.ts';
import { logFileAt, loggedContainers } from '../../linux/log-files.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { rfc3339 } from '../../sim/time.ts';
import type { WorkerContext } from '../worker-context.ts';
import { ignoreCriError } from './garbage-collection.ts';

export async function rotateLogs(context: WorkerContext): Promise<void> {
  const { sim, cri, pleg, disk } = context;
  const logged = loggedContainers(sim);
  const { maxSize, maxFiles } = rotationPolicy(disk);
  for (const { containers } of pleg.cache.values())
    for (const { id, state, logPath } of containers) {
      if (state !== 'CONTAINER_RUNNING' || !logged.has(id) || cri.refusal) continue;
      const log = logFileAt(disk, logPath);
      if (log && !isLongerThan(log.text, maxSize - (log.zeros ?? 0) - 1)) continue;
      const reopen = () => ignoreCriError(() => cri.call('ReopenContainerLog', { containerId: id }));
      if (log) compressOldLogs(context, logPath, maxFiles);
      await (log ? replaceLog(context, logPath, log, reopen) : reopen());
    }
}

function rotationPolicy(disk: Directory): { maxSize: number; maxFiles: number } {
  const config = nodeAt(disk, '/var/lib/kubelet/config.yaml');
  const text = config?.kind === 'file' ? config.text : '';
  const size = /^containerLogMaxSize: *["']?(\d+(?:\.\d+)?(?:[KMGT]i|[kMGT])?)(?![\w.])/m.exec(text)?.[1];
  const files = /^containerLogMaxFiles: *(\d+)/m.exec(text)?.[1];
  return { maxSize: quantityValue(size ?? '10Mi'), maxFiles: Number(files ?? 5) };
}

/**
 * Replaces rotated logs with empty `.gz` files. Removes the oldest, to leave room for the current log and the
 * next.
 */
function compressOldLogs({ sim, disk }: WorkerContext, path: string, maxFiles: number): void {
  const { entries } = makeDirectories(disk, parentOf(path));
  const rotated = [...entries.keys()].filter((name) => name.startsWith(`${baseName(path)}.`)).sort();
  for (const name of rotated.splice(0, rotated.length - (maxFiles - 2))) entries.delete(name);
  for (const name of rotated) {
    if (name.endsWith('.gz')) continue;
    entries.delete(name);
    entries.set(`${name}.gz`, { ...file(''), modified: sim.now });
    notesOf(sim).add(notSimulated('the compression of rotated logs', 'Their .gz files are empty here.'));
  }
}

async function replaceLog(
  { sim, disk }: WorkerContext,
  path: string,
  log: RegularFile,
  reopen: () => Promise<void>,
): Promise<void> {
  const { entries } = makeDirectories(disk, parentOf(path));
  const name = baseName(path);
  const rotated = `${name}.${rfc3339(sim.now).replace(/[-:Z]/g, '').replace('T', '-')}`;
  entries.delete(name);
  entries.set(rotated, log);
  await reopen();
  // If the runtime created no new log, because the container has just exited, undo the rotation.
  if (!entries.has(name) && entries.delete(rotated)) entries.set(name, log);
}
