/** An API server with its etcd and the real admission chain, for tests. */

import type { ApiRequest, ApiResponse, Watch } from '../../src/api/client/client.ts';
import type { KubeObject, WatchEvent } from '../../src/api/object.ts';
import type { AuditPolicy } from '../../src/api/types/audit-v1.ts';
import { createAdmissionChain } from '../../src/apiserver/admission/chain.ts';
import { ApiServer } from '../../src/apiserver/api-server.ts';
import type { Connection } from '../../src/apiserver/authenticators/authenticator.ts';
import { initialObjects, resolveNodeOptions } from '../../src/cluster/initial-objects.ts';
import { Etcd } from '../../src/etcd/etcd.ts';
import type { Authorizer } from '../../src/plugin-api/authorization/authorizer.ts';
import { Simulation } from '../../src/sim/simulation.ts';
import { Trace } from '../../src/trace/trace.ts';

export const admin: Connection = connection('kubernetes-admin', 'system:masters');

export function connection(commonName: string, ...organizations: string[]): Connection {
  return { id: 1, certificate: { commonName, organizations } };
}

export interface TestServer {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly server: ApiServer;
  send(
    method: ApiRequest['method'],
    path: string,
    body?: unknown,
    more?: Partial<ApiRequest>,
  ): Promise<ApiResponse>;
  watch(path: string, query?: Record<string, string>): Promise<Watch>;
}

export function testServer(
  admission = createAdmissionChain({}),
  authorizers: readonly Authorizer[] = [],
  auditPolicy?: AuditPolicy,
): TestServer {
  const sim = new Simulation();
  const trace = new Trace(sim);
  const etcd = new Etcd(sim, trace);
  const server = new ApiServer({ sim, trace, etcd, admission, authorizers, auditPolicy });
  server.seed(initialObjects(resolveNodeOptions(undefined)));
  return {
    sim,
    trace,
    etcd,
    server,
    send: (method, path, body, more = {}) =>
      server.handle({ method, path, ...(body !== undefined && { body }), ...more }, admin),
    watch: (path, query = {}) => server.watch({ method: 'GET', path, query }, admin),
  };
}

export const strategic = { headers: { 'content-type': 'application/strategic-merge-patch+json' } };
export const merge = { headers: { 'content-type': 'application/merge-patch+json' } };
export const jsonPatch = { headers: { 'content-type': 'application/json-patch+json' } };

/** Drains the events that a watch has received so far. */
export async function drainWatch(watch: Watch): Promise<WatchEvent[]> {
  const events: WatchEvent[] = [];
  while (watch.events.length > 0) events.push((await watch.events.receive()) as WatchEvent);
  return events;
}

export const pod = (name: string, more: Record<string, unknown> = {}): KubeObject =>
  ({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, ...(more.metadata as object) },
    spec: { containers: [{ name, image: 'nginx' }], ...(more.spec as object) },
  }) as KubeObject;
