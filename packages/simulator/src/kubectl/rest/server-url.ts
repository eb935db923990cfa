/** The parts of a server's URL. */

export interface ServerUrl {
  readonly scheme: string;
  readonly host: string;
  readonly port: string;
  /** The scheme, host and port, such as `https://172.18.0.2:6443`. */
  readonly origin: string;
  /** A path prefix for all requests. */
  readonly prefix: string;
  /** The `user:password` part of `https://user:password@host`, or ''. */
  readonly userInfo: string;
}

export function parseServer(server: string): ServerUrl {
  const [, start = '', userInfo = '', rest = ''] =
    /^([a-z\d]+:\/\/)?(?:([^/?#]*)@)?([^?#]*)/.exec(server) ?? [];
  const [, origin = '', scheme = 'http', host = '', port = scheme === 'https' ? '443' : '80', prefix = ''] =
    /^((?:([a-z\d]+):\/\/)?([^/]*?)(?::(\d+))?)(\/.*)?$/s.exec(start + rest) ?? [];
  return { scheme, host, port, origin, userInfo, prefix: prefix.replace(/\/+$/, '').replaceAll(' ', '%20') };
}

/** The server's IP address and port. */
export const addressOf = ({ host, port }: ServerUrl): string =>
  `${host === 'localhost' ? '127.0.0.1' : host}:${port}`;
