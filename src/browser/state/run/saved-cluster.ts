/**
 * Lets the terminal's cluster survive a reload. Its program and commands are saved in sessionStorage, and
 * replayed before the next command.
 */
import type { Program } from '../../../runtime/protocol.ts';
import type { CommandSegment } from '../../../runtime/replay/typed-commands.ts';
import { readJson, storedItem, writeOrRemove } from '../../base/dom/browser-storage.ts';
import type { RunningCell, RunRequest } from './run.ts';

export interface SavedCluster extends Pick<RunRequest, 'title' | 'isClusterTitle' | 'titleBeforeFork'> {
  readonly program: Program;
  readonly cell?: Pick<RunningCell, 'key' | 'code'> | undefined;
  readonly timeoutMs?: number | undefined;
  /** How many clusters the program created. The terminal uses the last one. */
  readonly clusters: number;
  readonly programEvents: number;
  readonly stretches: readonly CommandSegment[];
  /** True if no command has changed the cluster. A lesson's terminal then follows the picture instead. */
  readonly isUnchanged?: boolean;
  /** When the last command ended, as `Date.now()`. */
  readonly leftAt: number;
}

export interface ClusterStorage {
  read(): SavedCluster | undefined;
  write(cluster: SavedCluster | undefined): void;
}

/** The largest JSON text that's saved. A longer history would take too long to replay. */
const CHARS_MAX = 200_000;

/**
 * Creates the storage for the page at `path`. Each page has its own, so commands always go to that page's
 * cluster.
 */
export function createClusterStorage(path: string): ClusterStorage {
  const item = storedItem('sessionStorage', `one-pod.cluster:${path}`);
  return {
    read: () => readJson(item),
    write(cluster) {
      const text = cluster && JSON.stringify(cluster);
      writeOrRemove(item, text && text.length <= CHARS_MAX ? text : undefined);
    },
  };
}
