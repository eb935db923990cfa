/** Binds the book's server to a free port. */
import { once } from 'node:events';
import type { Server } from 'node:http';
import { type AddressInfo, createServer as createTcpServer, type Server as TcpServer } from 'node:net';

export interface ListenOptions {
  port: number;
  /** The name or address to listen at; undefined is every address of the machine. */
  host: string | undefined;
  /** Whether to fail if the port is in use, instead of trying the next one. */
  strictPort: boolean;
  /**
   * Whether `localhost` must reach this server, whatever `host` is. Even listening on every address doesn't
   * ensure that, because macOS and Windows let another server bind the same port on a loopback address.
   */
  claimsLocalhost?: boolean;
}

const PORTS_TRIED_MAX = 50;
const LOOPBACK_ADDRESSES = ['127.0.0.1', '::1'];

/** Returns one listening server for each address, starting with the one for `host`. */
export async function listen(
  createServer: () => Server,
  { port, host, strictPort, claimsLocalhost }: ListenOptions,
): Promise<[Server, ...Server[]]> {
  const loopbacks = claimsLocalhost ? LOOPBACK_ADDRESSES : [];
  for (let tried = 0; ; tried++) {
    try {
      const candidate = port === 0 ? 0 : port + tried;
      for (const address of loopbacks) await assertFree(candidate, address);
      const main = await bind(createServer(), candidate, host);
      const { port: boundPort } = main.address() as AddressInfo;
      // These fail if the main server already has the address, or if the machine has no IPv6.
      const others = await Promise.allSettled(
        loopbacks.map((address) => bind(createServer(), boundPort, address)),
      );
      return [main, ...others.flatMap((other) => (other.status === 'fulfilled' ? other.value : []))];
    } catch (error) {
      if (!isInUse(error) || strictPort || tried === PORTS_TRIED_MAX) throw error;
    }
  }
}

async function bind<Bound extends TcpServer>(server: Bound, port: number, host?: string): Promise<Bound> {
  await once(server.listen(port, host), 'listening');
  return server;
}

/** Rejects with EADDRINUSE if another server listens at this port and address. */
async function assertFree(port: number, address: string): Promise<void> {
  try {
    const probe = await bind(
      createTcpServer((socket) => socket.destroy()),
      port,
      address,
    );
    await once(probe.close(), 'close');
  } catch (error) {
    if (isInUse(error)) throw error;
  }
}

const isInUse = (error: unknown): boolean => (error as NodeJS.ErrnoException).code === 'EADDRINUSE';
