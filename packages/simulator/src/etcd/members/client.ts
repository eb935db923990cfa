/**
 * An etcd client with failover. It uses one member until that fails, and then tries the next. It retries a
 * write only if no member has accepted it, because otherwise the write could happen twice. Source: etcd
 * client/v3/retry.go.
 */
import { type Micros, micros, millis } from '../../sim/time.ts';
import type { StoreEvent } from '../key-value-store.ts';
import type { Request } from '../requests.ts';
import { type ApplyResult, DeadlineExceeded, NotAccepted, Unavailable } from './errors.ts';
import type { EtcdCluster } from './etcd-cluster.ts';
import type { EtcdServer, WatchStream } from './server.ts';
import { TICK } from './settings.ts';

/** How long a message takes between the client and a member. */
const LATENCY = micros(200);
const BACKOFF = millis(25);

export interface CallOptions {
  /** The deadline for the whole call, including retries. */
  readonly timeout: Micros;
  /** If set, the request only goes to this member, with no failover. */
  readonly member?: string | undefined;
  /** Called on each attempt with the member that gets the request, or with undefined if none can take it. */
  onRouted?(member: string | undefined): void;
}

interface Call extends CallOptions {
  readonly id: number;
  readonly request: Request;
  isOver: boolean;
  finish(outcome: ApplyResult): void;
}

export interface Watcher {
  /** The last revision that the watcher has received. */
  revision: number;
  receive(events: readonly StoreEvent[]): void;
  /** Called when the watch ends because the changes that it needs have been compacted. */
  onCompacted(revision: number): void;
}

export class EtcdClient {
  /** The id of the next request. */
  nextId = 1;
  readonly #cluster: EtcdCluster;
  #endpoint = 'etcd-1';
  #watcher: Watcher | undefined;
  #watching: { readonly server: EtcdServer; readonly stream: WatchStream } | undefined;

  constructor(cluster: EtcdCluster) {
    this.#cluster = cluster;
  }

  call(request: Request, options: CallOptions, done: (outcome: ApplyResult) => void): void {
    const cancel = this.#cluster.clock.after(options.timeout, () =>
      call.finish({ error: new DeadlineExceeded('context deadline exceeded') }),
    );
    const call: Call = {
      ...options,
      id: this.nextId++,
      request,
      isOver: false,
      finish(outcome) {
        call.isOver = true;
        cancel();
        done(outcome);
      },
    };
    this.#after(LATENCY, call, () => this.#attempt(call));
  }

  /** Watches all keys. If the member fails, the watch continues at another, right after the last revision it got. */
  watch(watcher: Watcher): void {
    this.#watcher = watcher;
    this.#resumeWatch();
  }

  #attempt(call: Call): void {
    const { id, request } = call;
    const name = call.member ?? this.#connect();
    const server = this.#cluster.serverOf(name);
    const accepts = server && (server.hasLeader || (request.type === 'range' && request.serializable));
    call.onRouted?.(accepts ? name : undefined);
    if (!accepts) return this.#after(BACKOFF, call, () => this.#attempt(call));
    server.serve(id, request, (outcome) =>
      this.#after(LATENCY, call, () => this.#handleResponse(call, name, outcome)),
    );
  }

  #handleResponse(call: Call, member: string, outcome: ApplyResult): void {
    const error = 'error' in outcome ? outcome.error : undefined;
    if (!(error instanceof NotAccepted || error instanceof Unavailable)) return call.finish(outcome);
    if (member === this.#endpoint && !call.member) this.#endpoint = this.#endpoints()[1] ?? member;
    const { type } = call.request;
    if (error instanceof Unavailable && type !== 'range' && type !== 'leaseKeepAlive')
      return call.finish(outcome);
    this.#after(BACKOFF, call, () => this.#attempt(call));
  }

  #after(span: Micros, call: Call, next: () => void): void {
    this.#cluster.clock.after(span, () => {
      if (!call.isOver) next();
    });
  }

  /** All members, starting with the current one. */
  #endpoints(): string[] {
    const names = [...this.#cluster.members.keys()];
    const at = names.indexOf(this.#endpoint);
    return [...names.slice(at), ...names.slice(0, at)];
  }

  /**
   * Picks the first member that has a leader, or else the first that's running. Moves the watch to that
   * member if it has a leader.
   */
  #connect(): string {
    const cluster = this.#cluster;
    if (!cluster.serverOf(this.#endpoint)?.hasLeader) {
      const running = this.#endpoints().filter((name) => cluster.serverOf(name));
      this.#endpoint =
        running.find((name) => cluster.serverOf(name)?.hasLeader) ?? running[0] ?? this.#endpoint;
    }
    const server = cluster.serverOf(this.#endpoint);
    if (this.#watcher && server?.hasLeader && server !== this.#watching?.server)
      this.#openWatch(server, this.#watcher);
    return this.#endpoint;
  }

  #resumeWatch(): void {
    this.#connect();
    if (this.#watcher && !this.#watching) this.#cluster.clock.after(TICK, () => this.#resumeWatch());
  }

  #openWatch(server: EtcdServer, watcher: Watcher): void {
    const arrive = (handle: () => void): void =>
      void this.#cluster.clock.after(LATENCY, () => {
        if (this.#watching?.stream === stream) handle();
      });
    const stream: WatchStream = {
      revision: watcher.revision,
      send: (events) =>
        arrive(() => {
          watcher.revision = events.at(-1)?.kv.modRevision ?? watcher.revision;
          watcher.receive(events);
        }),
      closed: (compactRevision) =>
        arrive(() => {
          this.#watching = undefined;
          if (compactRevision === undefined) return this.#resumeWatch();
          this.#watcher = undefined;
          watcher.onCompacted(compactRevision);
        }),
    };
    this.#watching?.server.watches.delete(this.#watching.stream);
    this.#watching = { server, stream };
    server.watch(stream);
  }
}
