/** Opens the ports of `kubectl port-forward` and `kubectl proxy` on loopback. */
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { createServer, type Socket } from 'node:net';
import { Duplex } from 'node:stream';
import { readChunks } from '@one-pod/simulator/api/client/open-body.ts';
import { type LocalServer, localPorts } from '@one-pod/simulator/internal/kubectl/terminal/local-ports.ts';
import type { Simulation } from '@one-pod/simulator/sim/simulation.ts';
import { loopbackAdministrator } from './caller.ts';
import { readBody, toApiRequest } from './request.ts';

/**
 * Listens on each port that kubectl opened in the simulation, and rejects if one is taken. Calls `onLost`
 * when a connection to the Pod fails.
 */
export async function openLocalPorts(sim: Simulation, onLost: (why: string) => void): Promise<void> {
  for (const [port, accept] of localPorts(sim)) {
    const connect = async (socket: Socket): Promise<void> => {
      socket.on('error', () => socket.destroy());
      const other = await accept();
      if (other instanceof Duplex) {
        process.stdout.write(`Handling connection for ${port}\n`);
        other.on('error', ({ message }) => onLost(message));
        socket.once('close', () => other.destroy());
        socket.pipe(other).pipe(socket);
      } else if (other) httpServer(sim, other).emit('connection', socket);
      else onLost('');
    };
    const server = createServer((socket) => connect(socket).catch(({ message }) => onLost(message)));
    await once(server.listen(port, '127.0.0.1'), 'listening');
  }
}

/**
 * Creates the server for `kubectl proxy`. Its requests run as the administrator, so it checks Host and
 * Origin.
 */
const httpServer = (sim: Simulation, { http }: LocalServer) =>
  createHttpServer(async (incoming, outgoing) => {
    if (!loopbackAdministrator(incoming).allowed) return void outgoing.writeHead(403).end('Forbidden\n');
    const { method, headers = {} } = toApiRequest(incoming);
    const request = { method, path: incoming.url ?? '/', headers, body: String(await readBody(incoming)) };
    const response = await sim.call('kubectl', async () => http?.(request)).catch(() => undefined);
    outgoing.writeHead(response?.status ?? 500, response?.headers);
    const open = response?.open;
    if (open) {
      outgoing.flushHeaders();
      outgoing.once('close', () => sim.call('kubectl', async () => open.close()));
      await sim.call('kubectl', async () => {
        for await (const text of readChunks(open)) outgoing.write(text);
      });
    }
    outgoing.end(response?.body);
  });
