/** The types that a Pod's processes use to listen on ports, look up names and open connections. */

import type { TextRequest, TextResponse } from '../api/client/http-text.ts';
import type { DnsAnswer, DnsRecord, DnsServer, RecordType } from '../api/dns.ts';
import { type PerSimulation, perSimulation } from '../sim/per-simulation.ts';
import type { NetworkStack } from './network-stack.ts';
import type { Wait } from './streams.ts';

/** A request to a Pod. The names of its headers are in lower case. */
export interface HttpRequest extends TextRequest {
  /** The address that the request comes from. */
  readonly client: string;
}

export type HttpResponse = TextResponse;

/** A program that listens on a port. */
export interface Listener {
  /** Whether the port is traced as soon as it's opened. Otherwise it's traced on its first connection. */
  readonly isTraced?: boolean;
  /** The pid, in the node's PID namespace, of the process that opened the port. */
  readonly hostPid?: number;
  /** The addresses that it listens on, such as 127.0.0.1. Undefined means all. */
  readonly addresses?: readonly string[] | undefined;
  /**
   * Answers an HTTP request. Undefined if the listener isn't an HTTP server.
   * Rejects with a ConnectionError if the server ends first.
   * @param wait how a slow server waits, so that the client can give up
   */
  readonly http?: (request: HttpRequest, wait?: Wait) => HttpResponse | Promise<HttpResponse>;
  /** Whether clients have to use TLS. With `either`, clients can connect with or without TLS. */
  readonly tls?: true | 'either';
  /** Whether the server signed its own certificate. Otherwise, the cluster's CA did. */
  readonly isSelfSigned?: true;
  /** Answers a line of text, for a program that isn't an HTTP server. */
  readonly text?: (line: string) => string;
  /** Answers gRPC health checks. Undefined if the listener doesn't support them. */
  readonly grpcHealth?: () => 'SERVING' | 'NOT_SERVING';
}

/** A listener on this special port accepts connections to every port that has no listener of its own. */
export const ANY_PORT = 0;

/** The source and destination of a connection. */
export interface Connection {
  readonly from: string;
  /** The destination. For a connection to a Service, it's the Pod behind the Service. */
  readonly to: string;
  /** The destination port. Undefined for a ping. */
  readonly port?: number;
  readonly protocol?: 'TCP' | 'UDP';
}

export const DNS_SERVER = '10.96.0.10';
export const LOOPBACK = '127.0.0.1';

/** The endpoint that kube-proxy's rules picked for one connection to a Service. */
export interface ServiceRoute {
  /** The Service's namespace and name, such as `default/web`. */
  readonly service: string;
  /** The address that the connection is forwarded to. Undefined if the Service has no usable endpoint. */
  readonly endpoint: { readonly address: string; readonly port: number; readonly pod?: string } | undefined;
  /** Whether the packets are dropped, because a traffic policy asks for an endpoint on a node that has none. */
  readonly drops?: boolean;
  /** Whether a client outside the cluster keeps its address, instead of getting the node's. */
  readonly keepsSource?: boolean;
}

/** Where a connection comes from. */
export interface Client {
  readonly address: string;
  /** The name of the client's node. Undefined for a client outside the cluster. */
  readonly node?: string;
}

/** Resolves names and Service addresses to the programs behind them. */
export interface ServiceNetwork {
  /** CoreDNS's answer for a fully qualified name. It asks `upstream` about names outside the cluster. */
  lookUp(name: string, type: RecordType, upstream: DnsServer): DnsAnswer;
  /** Whether a question to this DNS server gets an answer, when it's sent from this node. */
  answersDns(server: string, node: string): boolean;
  /** Returns the API server's listener if the API server has this address and port. */
  apiServerAt(address: string, port: number): Listener | undefined;
  /**
   * Applies kube-proxy's rules to a new connection. Returns undefined if no rule matches.
   * Uses the rules on the client's node, or on the destination node if `address` is a node's IP.
   */
  route(address: string, port: number, from: Client): ServiceRoute | undefined;
  /** A node's iptables rules as text, by table and chain. */
  iptables(node: string): Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  /** Whether the cluster's NetworkPolicies allow the connection. */
  allows(connection: Connection): boolean;
}

const errorMessages = {
  refused: 'Connection refused',
  reset: 'Connection reset by peer',
  timeout: 'Operation timed out',
  unreachable: 'No route to host',
  'no network': 'Network is unreachable',
  'unknown host': 'Name does not resolve',
  'not TLS': 'The server does not speak TLS',
  'self-signed': 'The certificate is self-signed',
  'unknown authority': 'The certificate is from an unknown authority',
};

export class ConnectionError extends Error {
  override readonly name = 'ConnectionError';
  readonly reason: keyof typeof errorMessages;

  constructor(reason: ConnectionError['reason']) {
    super(errorMessages[reason]);
    this.reason = reason;
  }
}

export interface ResolvedName {
  readonly name: string;
  /** The name's addresses. Empty if the DNS server didn't answer. */
  readonly addresses: readonly string[];
}

export interface DnsQuestion {
  /** The name to look up. If it ends with a dot, the resolver doesn't try the search domains. */
  readonly name: string;
  readonly type: RecordType;
  /** The DNS server to ask. Defaults to the one in /etc/resolv.conf. */
  readonly server?: string | undefined;
}

export interface DnsResult {
  readonly server: string;
  /** The full name that the result is about. */
  readonly name: string;
  readonly status: 'NOERROR' | 'NXDOMAIN' | 'timeout';
  readonly records: readonly DnsRecord[];
}

/** The programs that listen in a network namespace, by port. */
export interface Ports {
  has(port: number): boolean;
  entries(): Iterable<readonly [number, Listener]>;
  set(port: number, listener: Listener): void;
  delete(port: number): void;
}

export interface NetworkNamespace {
  /** The Pod's address. */
  readonly address: string;
  /** The network devices (such as eth0) and routes. Undefined for a machine outside the cluster. */
  readonly stack?: NetworkStack;
  readonly ports: Ports;
  /** Resolves a name to its fully qualified form and its addresses. Undefined if there's no such name. */
  resolve(name: string, wait: Wait): Promise<ResolvedName | undefined>;
  /** Asks a DNS server, without looking at /etc/hosts. Undefined for a machine that has no DNS. */
  ask?(question: DnsQuestion, wait: Wait): Promise<DnsResult>;
  /** Connects to an address. Rejects with a ConnectionError if the connection fails. */
  connect(address: string, port: number, wait: Wait): Promise<Listener>;
  /** Whether a ping gets an answer. */
  isReachable(address: string): Promise<boolean>;
}

/**
 * The runtime answers a PortForward call with a URL that works once. This maps each such URL to a function
 * that connects to the Pod.
 */
export const portForwardUrls: PerSimulation<
  Map<string, (port: number, fromNode: boolean) => Promise<Listener>>
> = perSimulation(() => new Map());
