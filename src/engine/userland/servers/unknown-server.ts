/** Stands in for a program that the engine doesn't know. Unless it's told the ports, it answers on all of them. */

import { ANY_PORT, type Listener } from '../../linux/network.ts';
import type { LinuxProcess } from '../../linux/process.ts';
import { SERVER_STOP_SIGNALS } from '../../linux/signals.ts';
import { bind, serve } from '../../linux/sockets.ts';
import type { Program } from '../program.ts';

/** Popular images whose files we know, but whose own program is a stand-in. */
export const standInPrograms: Readonly<Record<string, string>> = {
  'library/caddy': 'caddy',
  'library/traefik': '/entrypoint.sh',
};

export const unknownServer: Program = async (process) => {
  const { repository } = process.group.image;
  // People use the pause image because it does nothing.
  if (/(^|\/)pause$/.test(repository)) return process.waitForSignal(SERVER_STOP_SIGNALS);
  const { app } = process.group;
  if (app) {
    app.hasServed = true;
    const ports = app.ports.length > 0 ? app.ports : [ANY_PORT];
    const free = ports.filter((port) => !process.network.ports.has(port));
    return serve(process, free, listenerOf(process), SERVER_STOP_SIGNALS);
  }
  // The prompt has its own note about an image's own program.
  if (process.name !== (standInPrograms[repository] ?? '/stand-in'))
    process.notSimulated(
      `the program ${process.name}`,
      'A stand-in ignores its arguments, answers on every port, and exits on SIGTERM.',
    );
  return answerEverything(process, SERVER_STOP_SIGNALS);
};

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
