/** Signals a process and all that it has started, as a terminal does. */
import { type ChildProcess, spawnSync } from 'node:child_process';

/** `child` must be spawned with `detached`. Windows has no such signals, so the processes are ended there. */
export function signalGroup({ pid, exitCode, signalCode }: ChildProcess, signal: NodeJS.Signals): void {
  if (pid === undefined || exitCode !== null || signalCode !== null) return;
  if (process.platform === 'win32') spawnSync('taskkill', ['/pid', String(pid), '/t', '/f']);
  else process.kill(-pid, signal);
}

/** The exit code of a server that a test has stopped. Windows has no signals, so the server is killed there. */
export const STOPPED_EXIT_CODE: number | null = process.platform === 'win32' ? null : 0;
