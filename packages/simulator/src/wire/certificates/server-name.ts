/** The name or address that a client uses for the API server. */
import { apiServerAddress } from '../../api/client/client.ts';
import type { ConnectionLog } from '../capture/connection-log.ts';

/** The host and port in the server's URL, such as `172.18.0.2:6443`. */
export const authorityOf = ({ server = apiServerAddress }: ConnectionLog): string =>
  server.replace(/^\w+:\/\/([^/]*@)?|[/?#].*/g, '');

/** The name or address that the server's certificate has to list. */
export const hostOf = (log: ConnectionLog): string =>
  log.tls?.serverName || authorityOf(log).replace(/:\d+$/, '');
