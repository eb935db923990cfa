/**
 * The subset of Node.js that the sandbox simulates. A worker only loads it if the program imports a Node.js
 * module.
 */

import type { HttpAnswer, HttpRequest } from '@one-pod/simulator/sim/http.ts';
import type { Host } from '#engine';
import { json, text } from './consumers.ts';
import { EventEmitter, emitLater, once } from './events.ts';
import { IncomingMessage } from './incoming-message.ts';
import { markMissing } from './missing.ts';
import type { SimulatedModule, simulatedExports } from './module-names.ts';
import { type Ports, Server } from './server.ts';
import { ServerResponse } from './server-response.ts';

type Modules = { [Name in SimulatedModule]: Record<(typeof simulatedExports)[Name][number], unknown> };

/**
 * Connects the engine to one run's servers, and returns the default export of each module.
 * @param scope reports unhandled rejections
 */
export function simulateNode(host: Pick<Host, 'send'>, scope: EventTarget = globalThis): Modules {
  const ports: Ports = new Map();
  host.send = (request) => send(request, ports, scope);
  const createServer = (...values: unknown[]): Server => {
    const [server, handler] = [new Server(ports), values.at(-1)];
    return typeof handler === 'function' ? server.on('request', handler as () => void) : server;
  };
  return {
    events: Object.assign(EventEmitter, { EventEmitter, once }),
    http: markMissing(
      { createServer },
      'http',
      'Agent IncomingMessage METHODS STATUS_CODES Server ServerResponse get globalAgent request',
    ),
    'stream/consumers': markMissing({ json, text }, 'consumers', 'arrayBuffer blob buffer'),
  };
}

async function send(request: HttpRequest, ports: Ports, scope: EventTarget): Promise<HttpAnswer> {
  const url = new URL(request.url);
  if (url.protocol === 'https:')
    throw new Error(
      "the Web Worker doesn't have TLS. Use http://localhost, or run the program with Node.js on your machine.",
    );
  const server = ports.get(Number(url.port || 80));
  if (!server) return { failure: 'refused' };
  const answered = new AbortController();
  const { signal } = answered;
  return new Promise<HttpAnswer>((answer) => {
    // Use `AbortSignal.timeout`, because `forbidGlobals` has disabled `setTimeout`.
    const limit = AbortSignal.timeout(request.timeoutMs);
    limit.addEventListener('abort', () => answer({ failure: 'timeout' }), { signal });
    // An uncaught error would end a real server's process, and close its connections.
    scope.addEventListener('unhandledrejection', () => answer({ failure: 'closed' }), { signal });
    emitLater(server, 'request', new IncomingMessage(url, request.body), new ServerResponse(answer));
  }).finally(() => answered.abort());
}
