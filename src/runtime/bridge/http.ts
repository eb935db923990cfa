/** Serves a program's cluster over plain HTTP, for the Lab. It only listens on loopback, because it lets everyone in. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import type { Cluster, Injection } from '#engine';
import { handleApiRequest } from './answer.ts';
import { type IdentifyCaller, loopbackAdministrator } from './caller.ts';
import { upgrade } from './streams/upgrade.ts';
import { wallClock } from './wall-clock.ts';

/**
 * The port that kubectl uses if it has no kubeconfig. Source: k8s.io/client-go/tools/clientcmd,
 * `getDefaultServer`.
 */
export const DEFAULT_PORT = 8080;

export interface ListenOptions {
  /** The port to listen on, or 0 for any free port. The default is 8080. */
  readonly port?: number;
  /** Identifies each caller. By default, a caller without credentials is the administrator. */
  readonly identify?: IdentifyCaller;
}

export interface ListeningServer {
  /** The server's address, such as `http://127.0.0.1:8080`. */
  readonly url: string;
  /**
   * All outside input so far. Passing it as `replay` to an identically created cluster reproduces the run.
   */
  readonly injections: readonly Injection[];
  /** Ends all watches, the run, and the server. */
  close(): Promise<void>;
}

/**
 * Serves a cluster, whose clock follows real time from now on. If the port is taken, rejects with Node's
 * `EADDRINUSE` and leaves the cluster unchanged.
 */
export async function listen(
  cluster: Cluster,
  { port = DEFAULT_PORT, identify = loopbackAdministrator }: ListenOptions = {},
): Promise<ListeningServer> {
  const open = new Set<ServerResponse>();
  const server = createServer((request, response) => {
    open.add(response);
    response.on('close', () => open.delete(response));
    clients
      .then((opened) => handleApiRequest(request, response, { clients: opened, identify }))
      .catch((error: unknown) => {
        console.error(error);
        response.destroy();
      });
  });
  const upgraded = new Set<Duplex>();
  server.on('upgrade', (request, socket, head) => {
    upgraded.add(socket.once('close', () => upgraded.delete(socket)));
    socket.on('error', () => socket.destroy());
    clients
      .then((opened) => upgrade(request, socket, head, { clients: opened, identify }))
      .catch(() => socket.destroy());
  });
  const clients = new Promise<void>((listening, failed) => {
    server.once('error', failed);
    server.listen(port, '127.0.0.1', listening);
  }).then(() => cluster.serve({ wallClock }));
  const serving = await clients;
  const { port: boundPort } = server.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${boundPort}`,
    get injections() {
      return serving.injections;
    },
    async close() {
      await serving.close();
      await Promise.all([...open].map((response) => once(response, 'close')));
      await new Promise<void>((closed) => {
        server.close(() => closed());
        server.closeAllConnections();
        for (const socket of upgraded) socket.destroy();
      });
    },
  };
}
