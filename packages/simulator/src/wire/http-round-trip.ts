/**
 * Step 4, POST: sends the Pod to the API server. This file carries every request and response.
 * Requests travel as JavaScript objects. The server's side is in apiserver/handlers.ts.
 */
import type { ApiRequest, ApiResponse, Transport, Watch } from '../api/client/client.ts';
import { deepFreeze, type KubeObject } from '../api/object.ts';
import type { Connection } from '../apiserver/authenticators/authenticator.ts';
import type { Simulation } from '../sim/simulation.ts';
import { type Micros, micros } from '../sim/time.ts';
import type { Emit } from '../trace/trace.ts';

/** The server at the other end of a connection. */
export interface RequestHandler {
  handle(request: ApiRequest, connection: Connection): Promise<ApiResponse>;
  watch<T extends KubeObject>(request: ApiRequest, connection: Connection): Promise<Watch<T>>;
}

export const ONE_WAY_MICROS: Micros = micros(150);

interface Client {
  /** The client's name, such as `kubectl` or `kubelet/node-1`. */
  readonly client: string;
  readonly connection: Connection;
  readonly emit: Emit;
  /** Returns a request ID that's unique in the cluster. */
  nextRequest(): number;
}

export function transportOf(
  sim: Simulation,
  server: RequestHandler,
  { client, connection, emit, nextRequest }: Client,
): Transport {
  /** If the client or the API server is down, returns a promise that resolves when it's back. */
  const waitForRecovery = (): Promise<void> | undefined => {
    const { outages } = sim;
    const component = outages.has(client) ? client : 'kube-apiserver';
    return outages.has(component) ? outages.waitUntilUp(component) : undefined;
  };
  const send = async (request: ApiRequest): Promise<ApiRequest & { readonly id: number }> => {
    const sent = { ...request, id: nextRequest(), body: deepFreeze(request.body) };
    emit('request.sent', {
      request: sent.id,
      connection: connection.id,
      method: sent.method,
      path: sent.path,
      ...(sent.body !== undefined && { body: sent.body }),
    });
    await sim.spend(ONE_WAY_MICROS);
    const recovery = waitForRecovery();
    if (recovery) await recovery;
    return sent;
  };
  return {
    roundTrip: async (request) => {
      const { step } = sim;
      sim.step = request.step ?? step;
      try {
        const sent = await send(request);
        const response = await server.handle(sent, connection);
        await sim.spend(ONE_WAY_MICROS);
        const recovery = waitForRecovery();
        if (recovery) await recovery;
        emit('response.received', { request: sent.id, status: response.status });
        return response;
      } finally {
        sim.step = step;
      }
    },
    watch: async <T extends KubeObject>(request: ApiRequest) => {
      const watch = await server.watch<T>(await send(request), connection);
      watch.events.delay = waitForRecovery;
      return watch;
    },
  };
}
