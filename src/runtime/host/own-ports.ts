/**
 * Virtualizes ports, so that a program can listen on 9443 even if that port is taken, as during the build or
 * next to another version of the same program. Servers really listen on free ports, and connections are
 * redirected to them. All other connections are refused, so the output doesn't depend on the machine.
 */
import { type AddressInfo, Server, Socket } from 'node:net';

/** Maps the port that a server asked for to the one that it got. */
const realPorts = new Map<number, number>();

interface Options {
  port?: number | string;
}

/**
 * Extracts the options from the first argument of `listen` or `connect`. Node's own calls wrap them in an
 * array.
 */
const optionsOf = (first: unknown): Options | undefined => {
  const options = Array.isArray(first) ? first[0] : first;
  return typeof options === 'object' && options !== null ? options : undefined;
};

/** Patches `node:net` so that all later servers and connections use virtual ports. */
export function virtualizePorts(): void {
  const { listen } = Server.prototype;
  const { connect } = Socket.prototype;

  Server.prototype.listen = function (this: Server, ...args: unknown[]) {
    const [first, ...others] = args;
    const options = optionsOf(first);
    const wanted = Number(options ? options.port : first);
    if (!wanted) return Reflect.apply(listen, this, args);
    const address = this.address.bind(this);
    this.address = () => {
      const realAddress = address() as AddressInfo | null;
      return realAddress && { ...realAddress, port: wanted };
    };
    this.once('listening', () => realPorts.set(wanted, (address() as AddressInfo).port));
    this.once('close', () => realPorts.delete(wanted));
    return Reflect.apply(listen, this, [options ? { ...options, port: 0 } : 0, ...others]);
  } as typeof listen;

  Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
    const options = optionsOf(args[0]);
    const wanted = Number(options ? options.port : args[0]);
    const port = realPorts.get(wanted);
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
