/**
 * Computes the bytes of a connection from its log, the trace and the seed. It works from the top layer down: HTTP
 * messages, HTTP/2 frames, TLS records, TCP segments. It doesn't change the simulation.
 */
import { apiServerAddress } from '../../api/client/client.ts';
import { TransportError } from '../../api/client/transport-error.ts';
import type { Storage } from '../../apiserver/storage/storage.ts';
import { RandomStream } from '../../sim/random.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { Trace } from '../../trace/trace.ts';
import { certificateFiles } from '../certificates/certificate-files.ts';
import { authorityOf, hostOf } from '../certificates/server-name.ts';
import { DIAL_MICROS, LOGS_KEPT, type Network, TLS_HANDSHAKE_MICROS } from '../dial-tcp-tls.ts';
import type { ConnectionEnd, HttpStep, Write } from '../http/http-steps.ts';
import { http1Writes } from '../http/http1.ts';
import { ResponseHeaders } from '../http/response-headers.ts';
import { managedFieldsRestorer } from '../http/sent-objects.ts';
import { ONE_WAY_MICROS } from '../http-round-trip.ts';
import { Http2Session } from '../http2/session.ts';
import { TcpConnection } from '../tcp.ts';
import { shakeHands } from '../tls/handshake.ts';
import { clientGoBuild, kubectlBuild, offerOf } from '../tls/negotiation.ts';
import type { TlsRecord } from '../tls/record.ts';
import { RecordLayer } from '../tls/record-layer.ts';
import { Wire } from '../wire.ts';
import type { ConnectionLog, Exchange } from './connection-log.ts';
import { buildHttpSteps } from './conversation.ts';
import { concat, peerOf, type Side } from './fields.ts';

const CLIENT_ADDRESS = '172.18.0.1';
/** The ports that Linux picks from for outgoing connections. */
const [FIRST_PORT, PORTS] = [32_768, 28_232];

export async function capture(
  { logs }: Network,
  trace: Trace,
  { sim, storage }: { readonly sim: Simulation; readonly storage?: Storage },
  connection?: number,
): Promise<Wire> {
  const log = findLog(logs, connection);
  const random = (layer: string) => new RandomStream(sim.seed, `${layer} ${log.id}`);
  const build = log.client === 'kubectl' ? kubectlBuild : clientGoBuild;
  const files = certificateFiles(sim);
  const layer = new RecordLayer();
  const upgrade = upgradeOf(log);
  const offer = offerOf(build, log.env ?? {}, hostOf(log));
  const handshake = await shakeHands(layer, {
    endsAt: log.at,
    offer: upgrade ? { ...offer, protocols: [] } : offer,
    server: files.get(log.serverCertificate ?? 'apiserver.crt'),
    client: log.certificate && files.ofClient(log.certificate),
    authority: files.get('ca.crt').certificate,
    isRefused: log.refusal !== undefined,
    random: random('TLS'),
  });

  const isHttp2 = handshake.protocol === 'h2';
  const exit = endingOf(log, trace) ?? { at: sim.now };
  const messages = await buildHttpSteps(log, {
    isHttp2,
    headers: new ResponseHeaders(sim.seed, trace, log.id),
    restore: storage ? managedFieldsRestorer(trace, storage) : (body) => body,
  });
  const steps = [...shutdowns(trace), ...messages]
    .filter(({ at }) => at >= log.at && at <= exit.at)
    .sort((a, b) => a.at - b.at);
  const stream =
    upgrade &&
    (await import('../streams/upgraded.ts')).buildUpgradedTraffic(
      upgrade,
      exit,
      sim.now,
      random('WebSocket'),
    );
  // kubectl usually just exits. It only closes TLS first after a WebSocket, a shutdown (HTTP/2) or a
  // cancellation (HTTP/1.1).
  const givesUp =
    upgrade?.request.method === 'GET' || steps.some(({ kind }) => kind === (isHttp2 ? 'shutdown' : 'cancel'));
  const doneAt = log.exchanges.at(-1)?.replies.at(-1)?.[0] ?? exit.at;
  const ending: ConnectionEnd =
    stream?.ending ?? (exit.by === 'client' && givesUp ? { at: doneAt, by: 'client', notifies: true } : exit);
  if (!log.refusal) {
    const http1Steps = steps.filter(({ kind }) => !stream || kind === 'request');
    const writes = isHttp2
      ? http2Writes(new Http2Session(log.at, build.maxFrameSize, random('HTTP/2'), log.env), steps, ending)
      : [...http1Writes(http1Steps), ...(stream?.writes ?? [])];
    for (const write of writes) layer.write('application_data', write);
  }

  const tcp = openTcp(log, random('TCP'));
  const endsAt = Math.max(ending.at, layer.records.at(-1)?.at ?? 0);
  if (ending.by && ending.notifies) layer.alert(endsAt, ending.by, 'close_notify');
  sendRecords(tcp, layer.records);
  if (ending.by === 'client' && !log.refusal) closeOnClientExit(tcp, layer, endsAt);
  else if (ending.by) closeGracefully(tcp, ending.by, endsAt);

  const connections = logs.map((each) => ({
    id: each.id,
    title: titleOf(each, trace),
    sendsBody: each.exchanges.some(({ request }) => request.body !== undefined),
  }));
  const { records } = layer;
  return new Wire({ ...handshake, connection: log.id, connections, records, packets: tcp.packets });
}

function findLog(logs: readonly ConnectionLog[], connection: number | undefined): ConnectionLog {
  const log = logs.findLast(({ id }) => connection === undefined || id === connection);
  if (log) return log;
  throw new Error(
    logs.length === 0
      ? "There's no connection yet. Run a command first, such as await cluster.kubectl('run nginx --image nginx')."
      : `There are no bytes for connection ${connection}. You can look at the last ${LOGS_KEPT} that kubectl or your program opened: ${logs.map(({ id }) => id).join(', ')}.`,
  );
}

/** Finds the protocol upgrade request, if kubectl opened this connection for exec, attach or port-forward. */
const upgradeOf = ({ client, exchanges }: ConnectionLog): Exchange | undefined =>
  exchanges.find(({ request }) => client === 'kubectl' && request.headers?.upgrade);

/** The command line that opened a connection. */
function commandOf({ client, cause = 0 }: ConnectionLog, trace: Trace): string | undefined {
  const started = trace.causes(cause).findLast(({ kind }) => kind === 'command.started');
  return client === 'kubectl' ? (started?.data as { line: string } | undefined)?.line : undefined;
}

function titleOf(log: ConnectionLog, trace: Trace): string {
  const request = log.exchanges[0]?.request;
  const title = commandOf(log, trace) ?? (request ? `${request.method} ${request.path}` : log.client);
  if (!upgradeOf(log)) return title;
  return `${request?.method === 'GET' ? 'WebSocket' : 'SPDY'}: ${title}`;
}

function endingOf(log: ConnectionLog, trace: Trace): ConnectionEnd | undefined {
  if (log.refusal) return { at: log.at, by: 'client' };
  const replies = log.exchanges.flatMap((exchange) => exchange.replies);
  const lost = replies.find(([, reply]) => reply instanceof TransportError);
  if (lost) return { at: lost[0], by: 'server' };
  const line = commandOf(log, trace);
  if (line !== undefined) {
    const lastRequestAt = log.exchanges.at(-1)?.at ?? log.at;
    const finished = trace
      .ofKind('command.finished')
      .find(({ at, data }) => at > lastRequestAt && data.line === line);
    return finished && { at: finished.at, by: 'client' };
  }
  // Clients other than kubectl use each connection for one request, so it closes after the last reply.
  const isWatch = replies[0]?.[1] === 'watching';
  const last = replies.findLast(([, reply]) => !isWatch || reply === 'ended' || reply === 'stopped');
  return last && { at: last[0], by: 'client' };
}

const shutdowns = (trace: Trace): HttpStep[] =>
  trace
    .ofKind('fault.began')
    .filter(({ data }) => 'component' in data && data.component === 'kube-apiserver')
    .map(({ at }) => ({ kind: 'shutdown', at, exchange: 0 }));

function http2Writes(session: Http2Session, steps: readonly HttpStep[], { at }: ConnectionEnd): Write[] {
  for (const step of steps) session.writeStep(step);
  session.waitUntil(at);
  return session.writes;
}

function openTcp(log: ConnectionLog, random: RandomStream): TcpConnection {
  const server = /^[\d.]+:\d+$/.test(authorityOf(log)) ? authorityOf(log) : apiServerAddress;
  const tcp = new TcpConnection(`${CLIENT_ADDRESS}:${FIRST_PORT + random.below(PORTS)}`, server, random);
  const openAt = log.at - TLS_HANDSHAKE_MICROS;
  tcp.send(openAt - DIAL_MICROS, 'client', ['SYN']);
  tcp.send(openAt - ONE_WAY_MICROS, 'server', ['SYN', 'ACK']);
  tcp.send(openAt, 'client', ['ACK']);
  return tcp;
}

/** Sends TLS records over TCP. Consecutive handshake records from one side go into a single write. */
function sendRecords(tcp: TcpConnection, records: readonly TlsRecord[]): void {
  const waiting: Uint8Array[] = [];
  for (const [index, { at, from, bytes }] of records.entries()) {
    waiting.push(bytes);
    const next = records[index + 1];
    const isJoined = next?.from === from && (next.type === 'handshake' || next.type === 'change_cipher_spec');
    if (!isJoined) tcp.write(at, from, concat(waiting.splice(0)));
  }
}

/**
 * Ends the connection as when the client exits. The server's last record arrives too late, so the client's
 * kernel sends RST.
 */
function closeOnClientExit(tcp: TcpConnection, layer: RecordLayer, at: number): void {
  tcp.send(at, 'client', ['FIN', 'ACK']);
  layer.alert(at + ONE_WAY_MICROS, 'server', 'close_notify');
  sendRecords(tcp, layer.records.slice(-1));
  tcp.send(at + 2 * ONE_WAY_MICROS, 'client', ['RST']);
}

function closeGracefully(tcp: TcpConnection, by: Side, at: number): void {
  tcp.send(at, by, ['FIN', 'ACK']);
  tcp.send(at + ONE_WAY_MICROS, peerOf(by), ['FIN', 'ACK']);
  tcp.send(at + 2 * ONE_WAY_MICROS, by, ['ACK']);
}
