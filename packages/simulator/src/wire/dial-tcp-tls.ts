/**
 * Step 3, TCP and TLS: opens a connection to the API server. The simulated handshake just lets time pass and gives
 * the server the client's certificate. capture.ts computes the bytes of a real handshake on demand.
 */

import { apiServerAddress, type ClientCertificate, type Transport } from '../api/client/client.ts';
import type { Connection } from '../apiserver/authenticators/authenticator.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros, millis } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { type ConnectionLog, type DialOptions, withConnectionLog } from './capture/connection-log.ts';
import { type RequestHandler, transportOf } from './http-round-trip.ts';

/** How long the TCP dial and the TLS handshake take. Source: `kubectl -v=9` in recordings/story/nginx.json. */
export const DIAL_MICROS: Micros = micros(300);
export const TLS_HANDSHAKE_MICROS: Micros = millis(4);

export const LOGS_KEPT = 100;

export class Network {
  /** The latest connections that clients have dialed, oldest first. */
  readonly logs: ConnectionLog[] = [];
  /** An optional proxy between clients and the API server. See http/proxy.ts. */
  proxy:
    | ((log: ConnectionLog, connect: (certificate?: ClientCertificate) => Transport) => Transport)
    | undefined;
  /** The error for connection attempts while the API server is stopped. */
  refusal: Error | undefined;
  readonly #sim: Simulation;
  readonly #trace: Trace;
  readonly #server: RequestHandler;
  #connections = 0;
  #requests = 0;

  constructor(sim: Simulation, trace: Trace, server: RequestHandler) {
    this.#sim = sim;
    this.#trace = trace;
    this.#server = server;
  }

  /** Opens a connection with a TCP dial and a TLS 1.3 handshake. The client certificate is optional. */
  async dial(
    client: string,
    certificate: ClientCertificate | undefined,
    options?: DialOptions,
  ): Promise<Transport> {
    if (this.refusal) throw this.refusal;
    const emit = this.#trace.emitter(client);
    await this.#sim.spend(DIAL_MICROS);
    await this.#sim.spend(TLS_HANDSHAKE_MICROS);
    const { id } = this.#open(certificate);
    const { now: at, cause } = this.#sim;
    const log: ConnectionLog = { ...options, id, client, certificate, at, cause, exchanges: [] };
    if (this.logs.push(log) > LOGS_KEPT) this.logs.shift();
    const connect = (certificate?: ClientCertificate) => this.#transport({ id, certificate }, emit, client);
    const transport = this.proxy?.(log, connect) ?? connect(certificate);
    const proxy = log.serverCertificate && { proxy: log.serverCertificate };
    // Verifying signatures takes time, so skip it unless the handshake can fail.
    if (log.refusal || proxy || log.tls?.authority?.includes('BEGIN')) {
      const { verifyServer } = await this.#sim.load(() => import('./certificates/verify-server.ts'));
      verifyServer(log, this.#sim, emit);
    }
    emit('connection.opened', {
      connection: id,
      client,
      server: apiServerAddress,
      tls: 'TLS 1.3',
      user: certificate?.commonName ?? '',
      ...proxy,
      ...(log.tls?.insecure && { insecure: true }),
    });
    return withConnectionLog(transport, log, this.#sim);
  }

  /** Like `dial`, but skips the simulated handshake, so no time passes. Control plane components use this. */
  connectInstantly(client: string, certificate: ClientCertificate | undefined): Transport {
    return this.#transport(this.#open(certificate), this.#trace.emitter(client), client);
  }

  #open(certificate: ClientCertificate | undefined): Connection {
    return { id: ++this.#connections, certificate };
  }

  #transport(connection: Connection, emit: Emit, client: string): Transport {
    const nextRequest = () => ++this.#requests;
    return transportOf(this.#sim, this.#server, { connection, emit, client, nextRequest });
  }
}
