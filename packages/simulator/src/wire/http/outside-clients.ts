/**
 * Serves clients outside the simulation, such as a real kubectl. Their messages enter through `inject` as plain data
 * with a time, so that the simulation can be replayed. src/runtime/bridge carries the messages over HTTP.
 */

import type { ApiRequest, ApiResponse, ClientCertificate, Watch } from '../../api/client/client.ts';
import { fromBase64 } from '../../api/encoding/base64-text.ts';
import type { WatchEvent } from '../../api/object.ts';
import { frameOf, watchesInProtobuf } from '../../apiserver/negotiation/protobuf-watch.ts';
import { requestInfo } from '../../apiserver/request/request-info.ts';
import { buildErrorResponse } from '../../apiserver/responses.ts';
import type { Injection, RealClock, Simulation } from '../../sim/simulation.ts';
import type { Micros } from '../../sim/time.ts';
import type { Network } from '../dial-tcp-tls.ts';
import { type OpenStream, type StreamInput, type StreamOutput, streamIn } from './outside-streams.ts';

/** The clock of a cluster that outside clients can use, and the requests it should repeat. */
export interface ServeOptions {
  /** Creates the real clock that the cluster follows, starting at `now`. Without it, time passes as fast as it can. */
  readonly wallClock?: (now: Micros) => RealClock;
  /** Everything that came from outside in an earlier run. The last message ends the run. */
  readonly replay?: readonly Injection[];
}

/** A request from outside, and who sent it. */
export interface OutsideRequest {
  /** The request, without `bodyBytes`. */
  readonly request: ApiRequest;
  /** The body, if it consists of bytes. */
  readonly base64Body?: string;
  /** The client's name in the trace. */
  readonly client: string;
  /** The client's certificate, if it has one. */
  readonly certificate?: ClientCertificate;
}

/** A message to an outside client: a response, or the start, data or end of a watch or a stream. */
export type OutsideAnswer =
  | { readonly type: 'response'; readonly response: ApiResponse }
  | { readonly type: 'opened'; readonly contentType: string }
  /** A watch event. `frame` is its protobuf encoding, if the client asked for protobuf. */
  | { readonly type: 'event'; readonly event: WatchEvent; readonly frame?: Uint8Array | undefined }
  | StreamOutput
  | { readonly type: 'closed' };

type Message =
  | ({ readonly type: 'request'; readonly id: number } & OutsideRequest)
  | { readonly type: 'input'; readonly id: number; readonly input: StreamInput }
  | { readonly type: 'gone'; readonly id: number }
  | { readonly type: 'end' };

const PORT = 'outside-clients';

/** Lets clients outside the simulation send requests to the cluster. */
export class OutsideClients {
  /** Resolves when the run has ended, after `close` or at the end of a replay. */
  readonly ended: Promise<void>;
  readonly #sim: Simulation;
  readonly #network: Network;
  readonly #receivers = new Map<number, (answer: OutsideAnswer) => void>();
  /** The requests that aren't finished, each with its watch or stream once that's open. */
  readonly #open = new Map<number, OpenStream | undefined>();
  readonly #end: () => void;
  #requests = 0;

  constructor(sim: Simulation, network: Network, { wallClock, replay = [] }: ServeOptions) {
    this.#sim = sim;
    this.#network = network;
    sim.onInject(PORT, (message) => this.#handleMessage(message as Message));
    sim.replay(replay);
    const serving = sim.serve(wallClock?.(sim.now));
    let resolve: () => void;
    this.ended = new Promise((ended) => {
      resolve = ended;
    });
    this.#end = () => {
      serving.stop();
      resolve();
    };
  }

  /** Everything that has come from outside so far. You can save it as JSON and pass it as `replay`. */
  get injections(): readonly Injection[] {
    return this.#sim.injections;
  }

  /** Sends a request and calls `receive` with the answer. If the client doesn't need it anymore, call `gone`. */
  send(
    request: OutsideRequest,
    receive: (answer: OutsideAnswer) => void,
  ): { write(input: StreamInput): void; gone(): void } {
    const id = ++this.#requests;
    this.#receivers.set(id, receive);
    this.#inject({ type: 'request', id, ...request });
    return {
      write: (input) => this.#inject({ type: 'input', id, input }),
      gone: () => {
        if (this.#receivers.delete(id)) this.#inject({ type: 'gone', id });
      },
    };
  }

  /** Ends all watches and the run. */
  close(): Promise<void> {
    this.#inject({ type: 'end' });
    return this.ended;
  }

  #inject(message: Message): void {
    this.#sim.inject(PORT, message);
  }

  async #handleMessage(message: Message): Promise<void> {
    if (message.type === 'request') return this.#serve(message);
    if (message.type === 'input') return this.#open.get(message.id)?.handleInput?.(message.input);
    if (message.type === 'end') {
      for (const watch of this.#open.values()) watch?.stop();
      await this.#sim.sleep('0s'); // Yield, so that each watch can send its `closed` message.
      for (const id of this.#receivers.keys()) this.#answer(id, { type: 'closed' });
      return this.#end();
    }
    this.#open.get(message.id)?.stop();
    this.#open.delete(message.id);
  }

  async #serve(message: Extract<Message, { type: 'request' }>): Promise<void> {
    const { id, client, certificate, base64Body } = message;
    const request =
      base64Body === undefined ? message.request : { ...message.request, bodyBytes: bytesOf(base64Body) };
    const transport = this.#network.connectInstantly(client, certificate);
    this.#open.set(id, undefined);
    try {
      if (requestInfo(request).verb === 'watch')
        await this.#watch(id, request, await transport.watch(request));
      else await this.#respond(id, await transport.roundTrip(request));
    } catch (error) {
      this.#answer(id, { type: 'response', response: buildErrorResponse(error) });
    }
    this.#receivers.delete(id);
    this.#open.get(id)?.stop();
    this.#open.delete(id);
  }

  async #respond(id: number, response: ApiResponse): Promise<void> {
    const stream = streamIn(response.body, this.#sim, (output) => this.#answer(id, output));
    if (stream) await this.#follow(id, stream, 'text/plain');
    else this.#answer(id, { type: 'response', response });
  }

  #watch(id: number, request: ApiRequest, watch: Watch): Promise<void> {
    const inProtobuf = watchesInProtobuf(request);
    const run = async (): Promise<void> => {
      for (let event = await watch.events.receive(); event; event = await watch.events.receive())
        this.#answer(id, { type: 'event', event, frame: inProtobuf ? frameOf(event) : undefined });
    };
    const contentType = inProtobuf ? 'application/vnd.kubernetes.protobuf;stream=watch' : 'application/json';
    return this.#follow(id, { run, stop: () => watch.stop() }, contentType);
  }

  async #follow(id: number, stream: OpenStream, contentType: string): Promise<void> {
    if (!this.#open.has(id)) return stream.stop(); // The client went away before the stream was open.
    this.#open.set(id, stream);
    this.#answer(id, { type: 'opened', contentType });
    await stream.run();
    this.#answer(id, { type: 'closed' });
  }

  #answer(id: number, answer: OutsideAnswer): void {
    this.#receivers.get(id)?.(answer);
  }
}

const bytesOf = (base64: string): Uint8Array =>
  Uint8Array.from(fromBase64(base64), (byte) => byte.charCodeAt(0));
