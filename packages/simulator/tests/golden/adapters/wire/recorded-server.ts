/** A fake API server that replays recorded responses, as a recording doesn't include its cluster's state. */
import {
  type ApiRequest,
  type ApiResponse,
  statusError,
  type Watch,
} from '../../../../src/api/client/client.ts';
import type { OutputPiece } from '../../../../src/api/client/pod-streams.ts';
import type { KubeObject, WatchEvent } from '../../../../src/api/object.ts';
import { Channel } from '../../../../src/sim/channel.ts';
import type { Simulation } from '../../../../src/sim/simulation.ts';
import { micros } from '../../../../src/sim/time.ts';
import type { ConnectionLog, Exchange } from '../../../../src/wire/capture/connection-log.ts';
import type { RequestHandler } from '../../../../src/wire/http-round-trip.ts';
import { objectIn, type RecordedExchange, type RecordedMessage } from './exchanges.ts';
import { RecordedPorts, recordedProcess } from './recorded-streams.ts';
import type { RecordedFrame } from './recording.ts';
import { StandIns } from './stand-ins.ts';

/** The response headers that aren't replayed, because the engine must generate them itself. */
const generatedHeaders =
  /^(:|x-kubernetes-pf-|cache-control: no-cache, private$|(audit-id|content-length|transfer-encoding|date):)/;

const lengthOf = (data: readonly RecordedFrame[]): number =>
  data.reduce((sum, { length = 0 }) => sum + length, 0);

export class RecordedServer implements RequestHandler {
  readonly standIns: StandIns;
  /** The other end of a port-forward, once kubectl has asked for it. */
  ports: RecordedPorts | undefined;
  readonly #sim: Simulation;
  readonly #unusedExchanges: RecordedExchange[];
  readonly #sentBodies = new Map<{ body: unknown }, string | Uint8Array>();
  /** Each watch's recorded frames, in request order. An entry is undefined if its whole body was recorded. */
  readonly #watches: (readonly RecordedFrame[] | undefined)[] = [];

  constructor(sim: Simulation, exchanges: readonly RecordedExchange[], argv: readonly string[]) {
    this.standIns = new StandIns(exchanges, argv);
    this.#sim = sim;
    this.#unusedExchanges = [...exchanges];
  }

  async handle(request: ApiRequest): Promise<ApiResponse> {
    const sim = this.#sim;
    const exchange = this.#consumeRecorded(request);
    if (!exchange || exchange.response.headers['content-type']?.includes('APIGroupDiscoveryList'))
      return sim.load(() => this.standIns.sendToNewCluster(request));
    const { headers, allHeaders, body, data } = exchange.response;
    const status = Number(headers[':status']);
    if (status === 101 && !request.path.endsWith('/portforward')) return recordedProcess(sim, exchange);
    if (status === 101) return { status: 200, headers: {}, body: (this.ports = new RecordedPorts(exchange)) };
    const sent: Record<string, string[]> = {};
    for (const [name, value] of allHeaders)
      if (!generatedHeaders.test(`${name}: ${value}`)) (sent[name] ??= []).push(value);
    if (request.query?.['follow'] && status === 200)
      return { status, headers: sent, body: this.#replayLogs(exchange.response) };
    const type = headers['content-type'] ?? '';
    const object = type.includes('json') ? objectIn({ body }) : undefined;
    const known = body && type.includes('protobuf') ? Buffer.from(body) : body;
    const standIn = () =>
      status < 400
        ? sim.load(() => this.standIns.body(request, exchange))
        : {
            kind: 'Status',
            status: 'Failure',
            code: status,
            message: '',
            reason: headers[':status'] === '404' ? 'NotFound' : '',
          };
    const response = { status, headers: sent, body: object ?? known ?? (await standIn()) };
    this.#sentBodies.set(response, body ?? new Uint8Array(lengthOf(data)));
    return response;
  }

  async watch<T extends KubeObject>(request: ApiRequest): Promise<Watch<T>> {
    const exchange = this.#consumeRecorded(request);
    const { us = 0, headers = {}, data = [], body } = exchange?.response ?? {};
    if (Number(headers[':status']) >= 400) throw statusError(JSON.parse(body ?? '{}'));
    this.#watches.push(body === undefined ? data : undefined);
    let unfinished = '';
    const eventsIn = async (frame: RecordedFrame): Promise<WatchEvent[]> => {
      if (frame.body === undefined && exchange) return this.standIns.events(exchange, frame);
      const lines = (unfinished + frame.body).split('\n');
      unfinished = lines.pop() ?? '';
      return lines.filter((line) => line.startsWith('{"type"')).map((line) => JSON.parse(line));
    };
    const batches = await this.#sim.load(() => Promise.all(data.map(eventsIn)));
    const events = this.#replayOnChannel({ us, data }, batches as WatchEvent<T>[][]);
    return { events, stop: () => events.close() };
  }

  /** Reconstructs kubectl's HTTP cache from the recorded conditional requests, such as If-None-Match. */
  async cachedResponses(): Promise<Map<string, ApiResponse>> {
    const responses = new Map<string, ApiResponse>();
    for (const { path, request } of this.#unusedExchanges) {
      const { accept = '', 'if-none-match': etag, 'if-modified-since': modified } = request.headers;
      if (!etag && !modified) continue;
      const { body } = await this.standIns.sendToNewCluster({ method: 'GET', path, headers: { accept } });
      const headers = { ...(etag && { etag }), ...(modified && { 'last-modified': modified }) };
      responses.set(path, { status: 200, headers, body });
    }
    return responses;
  }

  /**
   * Replaces the logged response bodies with the recorded bytes, or with filler of the same length. Call this
   * after kubectl has read the responses.
   */
  useRecordedBodies(logs: readonly ConnectionLog[]): void {
    for (const [response, body] of this.#sentBodies) response.body = body;
    const watches = logs
      .flatMap(({ exchanges }) => exchanges.map(({ replies }) => replies))
      .filter(([first]) => first?.[1] === 'watching');
    for (const [index, replies] of watches.entries()) {
      const data = this.#watches[index];
      if (data) replaceEvents(replies, data);
    }
  }

  #replayLogs(response: RecordedMessage) {
    const pieces = response.data.map((frame) => (frame.length ? [pieceOf(frame)] : []));
    const output = this.#replayOnChannel(response, pieces);
    return { output, close: () => output.close() };
  }

  /** Returns a channel that delivers `batches[i]` at the recorded time of frame `i`. */
  #replayOnChannel<T>(
    { us: start, data }: Pick<RecordedMessage, 'us' | 'data'>,
    batches: readonly T[][],
  ): Channel<T> {
    const channel = new Channel<T>(this.#sim, 'recorded stream');
    for (const [index, { us = 0, flagNames }] of data.entries())
      this.#sim.after(micros(us - start), () => {
        for (const message of batches[index] ?? []) channel.send(message);
        if (flagNames?.includes('END_STREAM')) channel.close();
      });
    return channel;
  }

  #consumeRecorded({ method, path }: ApiRequest): RecordedExchange | undefined {
    const at = this.#unusedExchanges.findIndex((each) => each.method === method && each.path === path);
    return at < 0 ? undefined : this.#unusedExchanges.splice(at, 1)[0];
  }
}

const pieceOf = ({ body, length = 0 }: RecordedFrame): OutputPiece => ({
  stream: 'stdout',
  text: body ?? 'x'.repeat(length),
});

/** Replaces a watch's logged events with the recorded frames. Their times matter, as idling causes a PING. */
function replaceEvents(replies: Exchange['replies'], data: readonly RecordedFrame[]): void {
  const [[startedAt] = [0], ...rest] = replies;
  const ending = rest.filter(([, reply]) => typeof reply === 'string');
  const pieces = data
    .filter(({ length }) => length)
    .map((frame): Exchange['replies'][number] => [
      micros(Math.min(startedAt + (frame.us ?? 0) - (data[0]?.us ?? 0), ending[0]?.[0] ?? Infinity)),
      pieceOf(frame),
    ]);
  replies.splice(1, Infinity, ...pieces, ...ending);
}
