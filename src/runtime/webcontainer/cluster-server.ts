/** Runs `one-pod FILE` in a WebContainer, which serves the program's cluster over HTTP. */
import type { WebContainer } from '@webcontainer/api';
import { REPORTS_STATUS, readServerOutput } from '../bridge/server-status.ts';
import { readUntilExit } from './process-output.ts';

export interface ClusterServer {
  /** The API server's address, or undefined if the process has ended without listening. */
  readonly url: Promise<string | undefined>;
  readonly exit: Promise<{ readonly exitCode: number; readonly isPortTaken: boolean }>;
  /**
   * Kills the server, and resolves to whether it ended. A WebContainer can't always end a process in an
   * endless loop.
   */
  stop(): Promise<boolean>;
}

const STOP_MS = 3_000;

export async function serveCluster(
  container: WebContainer,
  file: string,
  onOutput: (text: string) => void,
): Promise<ClusterServer> {
  const process = await container.spawn('node', ['bin/one-pod', file], { env: { [REPORTS_STATUS]: '1' } });
  let isPortTaken = false;
  let listen: (url: string) => void;
  const listening = new Promise<string>((resolve) => {
    listen = resolve;
  });
  const read = readServerOutput((status) => {
    if (status.type === 'listening') listen(status.url);
    else isPortTaken = true;
  }, onOutput);
  const exit = readUntilExit(process, read).then((exitCode) => ({ exitCode, isPortTaken }));
  const ended = Promise.allSettled([exit]).then(() => undefined);
  return {
    url: Promise.race([listening, ended]),
    exit,
    stop() {
      process.kill();
      return new Promise((resolve) => {
        setTimeout(resolve, STOP_MS, false);
        void ended.then(() => resolve(true));
      });
    },
  };
}
