/**
 * Gives a process or thread ports of its own, so that a program that listens on 9443 runs even if something else uses that
 * port: when the book is built, and beside the reader's version of the same program. Servers listen on free ports, and
 * connections to the wanted ones lead there. No other server can be reached, so the program's output doesn't depend on the
 * machine.
 */
import { type AddressInfo, Server, Socket } from 'node:net';

/** Maps the port that a server asked for to the one that it got. */
const taken = new Map<number, number>();

interface Options {
  port?: number | string;
}

/** The options of a call, which can be an object, a port, or (from Node itself) a list with the object. */
const optionsOf = (first: unknown): Options | undefined => {
  const options = Array.isArray(first) ? first[0] : first;
  return typeof options === 'object' && options !== null ? options : undefined;
};

/** Applies to all servers and connections that start after this call. */
export function useOwnPorts(): void {
  const { listen } = Server.prototype;
  const { connect } = Socket.prototype;

  Server.prototype.listen = function (this: Server, ...args: unknown[]) {
    const [first, ...others] = args;
    const options = optionsOf(first);
    const wanted = Number(options ? options.port : first);
    if (!wanted) return Reflect.apply(listen, this, args);
    const address = this.address.bind(this);
    this.address = () => {
      const found = address() as AddressInfo | null;
      return found && { ...found, port: wanted };
    };
    this.once('listening', () => taken.set(wanted, (address() as AddressInfo).port));
    this.once('close', () => taken.delete(wanted));
    return Reflect.apply(listen, this, [options ? { ...options, port: 0 } : 0, ...others]);
  } as typeof listen;

  Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
    const options = optionsOf(args[0]);
    const wanted = Number(options ? options.port : args[0]);
    const port = taken.get(wanted);
    if (port === undefined) {
      const error = new Error(`connect ECONNREFUSED 127.0.0.1:${wanted}`);
      process.nextTick(() => this.destroy(Object.assign(error, { code: 'ECONNREFUSED' })));
      return this;
    }
    if (options) options.port = port;
    else args[0] = port;
    return Reflect.apply(connect, this, args);
  } as typeof connect;
}
