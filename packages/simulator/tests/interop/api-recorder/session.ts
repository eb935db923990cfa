/** Sends one recorded case's requests, saves response values for later requests, and cleans up afterward. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { Answer, Json } from '../../golden/adapters/api-exchange.ts';
import {
  type Exchange,
  fillTemplates,
  inNamespace,
  type RecordedCase,
  type RecordedFile,
  type RecordedRequest,
  saveValues,
} from '../../golden/adapters/api-recording.ts';
import type { RecorderApiServer } from './server.ts';

/** How long the server's caches get to notice that an object is gone. */
const SETTLE_SECONDS = 0.3;

export class Session {
  readonly saved: Map<string, string>;
  readonly #server: RecorderApiServer;
  readonly #file: RecordedFile;
  readonly #case: RecordedCase;
  readonly #waitMultiplier: number;
  readonly #revisions = new Map<string, number>();
  readonly #leftovers: string[] = [];

  constructor(server: RecorderApiServer, file: RecordedFile, recorded: RecordedCase, waitMultiplier: number) {
    this.saved = new Map([['caBundle', server.caBundle]]);
    this.#server = server;
    this.#file = file;
    this.#case = recorded;
    this.#waitMultiplier = waitMultiplier;
  }

  async prepare(): Promise<void> {
    for (const { request } of this.#case.prepare ?? this.#file.prepare ?? []) {
      const { status, body } = await this.#send(inNamespace(request, this.#case));
      // Allow 409, because cases that share a namespace each try to create it.
      if (status >= 400 && status !== 409)
        throw new Error(`A request in "prepare" got ${status}: ${(body as Json | undefined)?.message}`);
    }
  }

  /** Sends a step's request. Collects webhook calls, audit annotations and etcd keys if the step has them. */
  async exchange({ request, webhookCalls, auditAnnotations, etcd }: Exchange): Promise<Exchange> {
    const server = this.#server;
    server.webhooks.begin(webhookCalls ?? []);
    const response = await this.#send(request);
    saveValues(request, response, this.saved);
    this.#noteLeftover(request, response);
    return {
      request,
      response,
      ...(webhookCalls && { webhookCalls: server.webhooks.calls as typeof webhookCalls }),
      ...(auditAnnotations && { auditAnnotations: await server.auditAnnotations() }),
      ...(etcd && {
        etcd: await Promise.all(etcd.map(({ key }) => server.readEtcdKey(key, this.#revisions))),
      }),
    };
  }

  async cleanUp(): Promise<void> {
    for (const each of this.#case.cleanup ?? this.#leftovers.toReversed().flatMap(buildDeleteRequests))
      await this.#send(inNamespace('request' in each ? each.request : each, this.#case));
  }

  async #send(request: RecordedRequest): Promise<Answer> {
    const answer = await this.#server.send(fillTemplates(request, this.saved));
    if (request.wait) await sleep(request.wait * this.#waitMultiplier * 1_000);
    return answer;
  }

  /**
   * Marks a new object for deletion if a later case could see it: it's cluster-wide or in a shared namespace.
   */
  #noteLeftover(request: RecordedRequest, { status, body }: Answer): void {
    const [path = '', query = ''] = request.path.split('?');
    if (status !== 201 || query.includes('dryRun')) return;
    const { name, namespace } = ((body as Json | undefined)?.metadata ?? {}) as Json;
    const isShared = this.#file.cases.some((other) => other !== this.#case && other.ns === this.#case.ns);
    if (path.includes('/namespaces') ? isShared && namespace : name)
      this.#leftovers.push(request.method === 'POST' ? `${path}/${encodeURIComponent(String(name))}` : path);
  }
}

/** Builds the requests that delete an object. They clear its finalizers first, because no controller runs. */
const buildDeleteRequests = (path: string): RecordedRequest[] => [
  {
    method: 'PATCH',
    path,
    user: 'admin',
    headers: { 'Content-Type': 'application/merge-patch+json' },
    body: { metadata: { finalizers: null } },
  },
  {
    method: 'DELETE',
    path: `${path}?gracePeriodSeconds=0&propagationPolicy=Background`,
    user: 'admin',
    wait: SETTLE_SECONDS,
  },
];
