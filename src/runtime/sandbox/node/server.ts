/** A simulated HTTP server. Its port is an entry in a map, which only the program's clusters look at. */
import { EventEmitter, emitLater } from './events.ts';
import { markMissing } from './missing.ts';

export type Ports = Map<number, Server>;

const FIRST_FREE_PORT = 49_152;
const PORT_MAX = 65_535;

export class Server extends EventEmitter {
  readonly #ports: Ports;
  #port: number | undefined;

  constructor(ports: Ports) {
    super();
    this.#ports = ports;
  }

  get listening(): boolean {
    return this.#port !== undefined;
  }

  address(): { address: string; family: string; port: number } | null {
    return this.#port === undefined ? null : { address: '::', family: 'IPv6', port: this.#port };
  }

  /** Starts listening. Takes a port or `{ port }`, and optionally a callback. A host is ignored. */
  listen(...values: unknown[]): this {
    if (this.listening) throw new Error('This server is already listening.');
    if (typeof values.at(-1) === 'function') this.once('listening', values.pop() as () => void);
    const [first] = values;
    const wanted = (typeof first === 'object' ? (first as { port?: unknown } | null)?.port : first) ?? 0;
    const port = Number(wanted) === 0 ? this.#freePort() : Number(wanted);
    if (!Number.isInteger(port) || port < 0 || port > PORT_MAX)
      throw new RangeError(`A port is a number from 0 to ${PORT_MAX}, but this is ${wanted}.`);
    if (this.#ports.has(port)) {
      const error = new Error(`listen EADDRINUSE: address already in use :::${port}`);
      emitLater(this, 'error', Object.assign(error, { code: 'EADDRINUSE' }));
      return this;
    }
    this.#port = port;
    this.#ports.set(port, this);
    emitLater(this, 'listening');
    return this;
  }

  close(done?: () => void): this {
    if (done) this.once('close', done);
    if (this.#port !== undefined) this.#ports.delete(this.#port);
    this.#port = undefined;
    emitLater(this, 'close');
    return this;
  }

  /** Does nothing, because a simulated server never keeps its program from ending. */
  unref(): this {
    return this;
  }

  #freePort(): number {
    let port = FIRST_FREE_PORT;
    while (this.#ports.has(port)) port++;
    return port;
  }
}

markMissing(
  Server.prototype,
  'server',
  'closeAllConnections closeIdleConnections getConnections ref setTimeout',
);
