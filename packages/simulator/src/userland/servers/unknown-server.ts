/**
 * A placeholder server for programs that the engine doesn't implement. By default, it answers on every port.
 */

import { ownValue } from '../../api/own-value.ts';
import { ANY_PORT, type Listener } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SERVER_STOP_SIGNALS } from '../../linux/signals.ts';
import { bind, serve } from '../../linux/sockets.ts';
import { standInsOf } from '../../sim/stand-ins.ts';
import { parseDuration } from '../../sim/time.ts';
import type { Program } from '../program.ts';

/** The entrypoints of popular images whose files are simulated, but whose server is this placeholder. */
export const standInPrograms: Readonly<Record<string, string>> = {
  'library/caddy': 'caddy',
  'library/traefik': '/entrypoint.sh',
};

export const unknownServer: Program = async (process) => {
  const { repository } = process.group.image;
  // The pause image doesn't listen on any port. It only waits for a signal.
  if (/(^|\/)pause$/.test(repository)) return process.waitForSignal(SERVER_STOP_SIGNALS);
  const { app } = process.group;
  if (app) {
    app.hasServed = true;
    return runHealthyServer(process, app.ports.length > 0 ? app.ports : [ANY_PORT]);
  }
  // Don't report the image's default entrypoint as unsimulated, because the interactive prompt already does.
  if (process.name !== (ownValue(standInPrograms, repository) ?? '/stand-in'))
    process.notSimulated(
      `the program ${process.name}`,
      'A stand-in ignores its arguments, answers on every port, and exits on SIGTERM.',
    );
  return answerEverything(process, SERVER_STOP_SIGNALS);
};

async function runHealthyServer(process: LinuxProcess, ports: readonly number[]): Promise<number> {
  const { server } = standInsOf(process.group.sim).options;
  if (server?.startSeconds) {
    const isStopped = await process.wait<boolean>('the app to start', (wake) => {
      for (const signal of SERVER_STOP_SIGNALS) process.handlers.set(signal, () => wake(true));
      process.group.sim.after(parseDuration(`${server.startSeconds}s`), () => wake(false));
    });
    if (isStopped) return 0;
  }
  const free = ports.filter((port) => !process.network.ports.has(port));
  const listener = { ...listenerOf(process), ...(server && { isTraced: true }) };
  return serve(process, free, listener, SERVER_STOP_SIGNALS, server?.stopSeconds);
}

export function answerEverything(
  process: LinuxProcess,
  stopSignals: readonly number[],
  port: number = ANY_PORT,
  address?: string,
): Promise<number> {
  const addresses = port === ANY_PORT ? undefined : bind(process, port, address);
  const isTaken = port === ANY_PORT && process.network.ports.has(ANY_PORT);
  return serve(process, isTaken ? [] : [port], { ...listenerOf(process), addresses }, stopSignals);
}

function listenerOf({ group }: LinuxProcess): Listener {
  const body = `This page can't run ${group.image.repository}, so this line is its answer to every request.\n`;
  return {
    tls: 'either',
    http: () => ({ status: 200, headers: { 'Content-Type': 'text/plain' }, body }),
    grpcHealth: () => 'SERVING',
  };
}
