/** The terminal's cluster survives a reload: the tab keeps its program and commands, and the next command repeats them. */
import type { Program } from '../../../runtime/protocol.ts';
import type { Stretch } from '../../../runtime/replay/typed-commands.ts';
import type { RunningCell, RunRequest } from './run.ts';

export interface LeftCluster extends Pick<RunRequest, 'title' | 'isClusterTitle' | 'titleBeforeFork'> {
  readonly program: Program;
  readonly cell?: Pick<RunningCell, 'key' | 'code'> | undefined;
  readonly timeoutMs?: number | undefined;
  /** Which of the program's clusters it is. */
  readonly clusters: number;
  readonly programEvents: number;
  readonly stretches: readonly Stretch[];
  /** When the last command ended, as `Date.now()`. */
  readonly leftAt: number;
}

export interface ClusterShelf {
  read(): LeftCluster | undefined;
  write(cluster: LeftCluster | undefined): void;
}

/** A longer history takes too long to repeat. */
const CHARS_MAX = 200_000;

/** Each page has a cluster of its own, so a command always talks to the step that the reader is on. */
export function sessionShelf(path: string): ClusterShelf {
  const key = `one-pod.cluster:${path}`;
  return {
    read() {
      try {
        return JSON.parse(sessionStorage.getItem(key) ?? 'null') ?? undefined;
      } catch {
        return undefined;
      }
    },
    write(cluster) {
      const text = cluster && JSON.stringify(cluster);
      try {
        if (text && text.length <= CHARS_MAX) sessionStorage.setItem(key, text);
        else sessionStorage.removeItem(key);
      } catch {
        // Without storage, a reload starts with a new cluster.
      }
    },
  };
}
