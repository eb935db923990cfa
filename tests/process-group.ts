/** Helps tests stop a child process together with its descendants, as Ctrl+C does in a terminal. */
import { type ChildProcess, spawnSync } from 'node:child_process';

/**
 * Sends a signal to the process group of a child, which must have been spawned with `detached`. Windows has
 * no such signals, so this kills the process tree there.
 */
export function signalGroup({ pid, exitCode, signalCode }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined || exitCode !== null || signalCode !== null) return;
  if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  else process.kill(-pid, signal);
}

/** The exit code of a server that a test has stopped. Windows has no signals, so the server is killed there. */
export const STOPPED_EXIT_CODE: number | null = process.platform === 'win32' ? null : 0;
