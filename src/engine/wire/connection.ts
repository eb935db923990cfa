/**
 * The client's side of a connection to the API server: TCP and TLS once (step 3), then requests on it (step 4).
 * Every request of the cluster passes here, as an object. capture.ts works out the bytes afterward.
 */

import type { ApiRequest, ApiResponse, ClientCertificate, Transport, Watch } from '../api/client.ts';
import { apiServerAddress } from '../api/client.ts';
import { deepFreeze, type KubeObject } from '../api/object.ts';
import type { Connection } from '../apiserver/authenticators/authenticator.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros, millis } from '../sim/time.ts';
import type { Emit, Trace } from '../trace/trace.ts';
import { type ConnectionLog, type DialOptions, logged } from './connection-log.ts';

/** What a connection needs of the server at its other end. */
export interface RequestHandler {
  handle(request: ApiRequest, connection: Connection): Promise<ApiResponse>;
  watch<T extends KubeObject>(request: ApiRequest, connection: Connection): Promise<Watch<T>>;
}

/** Modelled after `dialMilliseconds=0 tlsHandshakeMilliseconds=4` of kubectl -v=9 in golden/story/nginx.json. */
export const DIAL_MICROS: Micros = micros(300);
export const TLS_HANDSHAKE_MICROS: Micros = millis(4);
export const ONE_WAY_MICROS: Micros = micros(150);

export const LOGS_KEPT = 100;

export class Network {
  /** The latest connections that clients have dialed, oldest first. */
  readonly logs: ConnectionLog[] = [];
  /** Answers in the API server's place, and reaches the API server with `connect` (proxy.ts). */
  proxy:
    | ((log: ConnectionLog, connect: (certificate?: ClientCertificate) => Transport) => Transport)
    | undefined;
  /** What a dial rejects with while the API server is stopped. */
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

  /** Opens a connection: a TCP dial and a TLS 1.3 handshake, in which the client shows a certificate or none. */
  async dial(
    client: string,
    certificate: ClientCertificate | undefined,
    options?: DialOptions,
  ): Promise<Transport> {
    if (this.refusal) throw this.refusal;
    // region: dial
    const emit = this.#trace.emitter(client);
    await this.#sim.spend(DIAL_MICROS);
    await this.#sim.spend(TLS_HANDSHAKE_MICROS);
    const { id } = this.#open(certificate);
    const { now: at, cause } = this.#sim;
    const log = { ...options, id, client, certificate, at, cause, exchanges: [] };
    if (this.logs.push(log) > LOGS_KEPT) this.logs.shift();
    const connect = (certificate?: ClientCertificate) => this.#transport({ id, certificate }, emit, client);
    const transport = this.proxy?.(log, connect) ?? connect(certificate);
    if (log.verifies) (await this.#sim.load(() => import('./verify-server.ts'))).verifyServer(log, this.#sim);
    emit('connection.opened', {
      connection: id,
      client,
      server: apiServerAddress,
      tls: 'TLS 1.3',
      user: certificate?.commonName ?? '',
    });
    return logged(transport, log, this.#sim);
    // endregion
  }

  /** A connection that is open already: of the scheduler and the kubelets, and of who is outside the simulation. */
  opened(client: string, certificate: ClientCertificate | undefined): Transport {
    return this.#transport(this.#open(certificate), this.#trace.emitter(client), client);
  }

  #open(certificate: ClientCertificate | undefined): Connection {
    return { id: ++this.#connections, certificate };
  }

  #transport(connection: Connection, emit: Emit, client: string): Transport {
    /** What is on its way to or from a client that is cut off arrives when it is back. */
    const arrival = (): Promise<void> | undefined => {
      const { outages } = this.#sim;
      const away = outages.has(client) ? client : 'kube-apiserver';
      return outages.has(away) ? outages.over(away) : undefined;
    };
    // region: send
    const send = async (request: ApiRequest): Promise<ApiRequest & { readonly id: number }> => {
      const sent = { ...request, id: ++this.#requests, body: deepFreeze(request.body) };
      emit('request.sent', {
        request: sent.id,
        connection: connection.id,
        method: sent.method,
        path: sent.path,
        ...(sent.body !== undefined && { body: sent.body }),
      });
      await this.#sim.spend(ONE_WAY_MICROS);
      const away = arrival();
      if (away) await away;
      return sent;
    };
    // endregion
    return {
      roundTrip: async (request) => {
        const { step } = this.#sim;
        this.#sim.step = request.step ?? step;
        try {
          const sent = await send(request);
          const response = await this.#server.handle(sent, connection);
          await this.#sim.spend(ONE_WAY_MICROS);
          const away = arrival();
          if (away) await away;
          emit('response.received', { request: sent.id, status: response.status });
          return response;
        } finally {
          this.#sim.step = step;
        }
      },
      watch: async <T extends KubeObject>(request: ApiRequest) => {
        const watch = await this.#server.watch<T>(await send(request), connection);
        watch.events.delay = arrival;
        return watch;
      },
    };
  }
}
