/**
 * Compares the engine with recorded kube-apiserver requests (see recordings/api/README.md for the format).
 * Each case gets a new API server, with a new cluster's initial objects and no nodes.
 */

import type { ApiRequest, ApiResponse } from '../../../src/api/client/client.ts';
import type { WatchEvent } from '../../../src/api/object.ts';
import { StatusError } from '../../../src/api/status.ts';
import { createAdmissionChain } from '../../../src/apiserver/admission/chain.ts';
import { ApiServer } from '../../../src/apiserver/api-server.ts';
import { requestInfo } from '../../../src/apiserver/request/request-info.ts';
import { readStoredValue } from '../../../src/apiserver/storage/stored-value.ts';
import { initialObjects } from '../../../src/cluster/initial-objects.ts';
import { Etcd } from '../../../src/etcd/etcd.ts';
import { Simulation } from '../../../src/sim/simulation.ts';
import { seconds } from '../../../src/sim/time.ts';
import type { EventKind } from '../../../src/trace/events.ts';
import { Trace } from '../../../src/trace/trace.ts';
import { type Adapter, type Comparison, type GoldenCase, NotRecorded } from '../adapter.ts';
import type { Answer, Json } from './api-exchange.ts';
import {
  comparisonFor,
  connections,
  fillTemplates,
  inNamespace,
  pythonJson,
  type RecordedCase,
  type RecordedFile,
  type RecordedKey,
  type RecordedRequest,
  saveValues,
  webhookCallsOf,
  withObject,
} from './api-recording.ts';
import { type RecordedCall, RecordedWebhooks } from './api-webhooks.ts';

export const api: Adapter = {
  set: 'api',
  reads(content) {
    const { isolation, volatile, cases } = (content ?? {}) as Partial<RecordedFile> & { isolation?: unknown };
    return typeof isolation === 'string' && Array.isArray(volatile) && Array.isArray(cases?.[0]?.steps);
  },
  *cases(content): Iterable<GoldenCase> {
    const file = content as RecordedFile;
    for (const recorded of file.cases) {
      const { name, history } = recorded;
      yield { topic: file.topic, name, ...(history && { history }), compare: () => compare(file, recorded) };
    }
  },
};

async function compare(file: RecordedFile, recorded: RecordedCase): Promise<Comparison> {
  if (recorded.steps.some((step) => 'request' in step && !step.response?.status)) throw new NotRecorded();
  const bench = newBench(webhookCallsOf(file));
  const { sim, etcd } = bench;
  const saved = new Map<string, string>();
  const revisions = new Map<string, number>();
  const expected: Json = {};
  const actual: Json = {};
  const comparison = comparisonFor(file, recorded, saved);
  await sim.call(recorded.name, async () => {
    for (const { request } of recorded.prepare ?? file.prepare ?? []) {
      await send(bench, inNamespace(request, recorded));
    }
    for (const [index, step] of recorded.steps.entries()) {
      if ('note' in step) {
        if (/compact/.test(step.note)) await etcd.compact(etcd.revision);
        continue;
      }
      const request = fillTemplates(step.request, saved);
      const before = bench.trace.length;
      bench.webhooks.begin(step.webhookCalls ?? []);
      const answer = await send(bench, request);
      saveValues(request, answer, saved);
      const stored: Json[] | undefined = step.etcd && [];
      for (const { key } of step.etcd ?? [])
        stored?.push(withObject(await readEtcdKey(bench, key, revisions)));
      const key = `${index} ${request.method} ${request.path}`;
      [expected[key], actual[key]] = comparison.normalizeBoth(
        { ...step, ...(step.etcd && { etcd: step.etcd.map(withObject) }) },
        {
          response: answer,
          webhookCalls: bench.webhooks.calls,
          auditAnnotations: auditAnnotations(bench.trace, before),
          etcd: stored,
        },
        index,
      );
      if (request.wait) await sim.sleep(seconds(request.wait));
    }
  });
  return { expected, actual, confirms: confirmedEventKinds(recorded) };
}

/** Returns the kinds of trace events whose content this case verifies. */
function confirmedEventKinds({ steps }: RecordedCase): EventKind[] {
  const kinds = new Set<EventKind>(['response.sent']);
  for (const step of steps) {
    if ('note' in step) continue;
    const { status, body } = step.response;
    if (status === 422) kinds.add('object.validated');
    if (status === 201 && body !== undefined) kinds.add('object.defaulted');
  }
  return [...kinds];
}

interface Bench {
  readonly sim: Simulation;
  readonly trace: Trace;
  readonly etcd: Etcd;
  readonly server: ApiServer;
  readonly webhooks: RecordedWebhooks;
}

function newBench(calls: Iterable<RecordedCall>): Bench {
  const sim = new Simulation();
  const webhooks = new RecordedWebhooks(sim, calls);
  const trace = new Trace(sim);
  const etcd = new Etcd(sim, trace);
  const server = new ApiServer({
    sim,
    trace,
    etcd,
    admission: createAdmissionChain({ servers: [webhooks] }),
  });
  server.seed(initialObjects([]));
  return { sim, trace, etcd, server, webhooks };
}

/** Returns the audit annotations of the last request after the trace position `since`. */
function auditAnnotations(trace: Trace, since: number): unknown {
  const last = trace.events.slice(since).findLast(({ kind }) => kind === 'request.audited');
  return (last?.data as { annotations?: unknown } | undefined)?.annotations;
}

/**
 * Reads an etcd key, and reports whether it was written since the previous call. `revisions` holds each key's
 * last seen revision, and gets updated.
 */
async function readEtcdKey(
  { etcd, server }: Bench,
  key: string,
  revisions: Map<string, number>,
): Promise<RecordedKey & Json> {
  const kv = etcd.peek(key);
  const before = revisions.get(key);
  revisions.set(key, kv?.modRevision ?? 0);
  if (!kv) return { key, present: false };
  const { bytes } = await readStoredValue(server, etcd, key);
  return {
    key,
    present: true,
    version: kv.version,
    createdNow: !before,
    written: kv.modRevision !== before,
    createRevision: kv.createRevision,
    modRevision: kv.modRevision,
    lease: kv.lease !== undefined,
    length: bytes.length,
    value: Buffer.from(bytes).toString('base64'),
  };
}

/** Sends a request as the recorder did, and reads a watch to its end. */
async function send({ server }: Bench, recorded: RecordedRequest): Promise<Answer> {
  const [path = '', search = ''] = splitOnce(recorded.path, '?');
  const parameters = new URLSearchParams(search);
  const names = [...new Set(parameters.keys())];
  const repeated = names.filter((name) => parameters.getAll(name).length > 1);
  const headers = Object.entries(recorded.headers ?? {}).map(
    ([name, value]): [string, string | readonly string[]] => [name.toLowerCase(), value],
  );
  const request: ApiRequest = {
    method: recorded.method,
    path,
    ...(search && {
      query: Object.fromEntries(names.map((name) => [name, parameters.get(name) as string])),
    }),
    ...(repeated.length > 0 && {
      repeatedQuery: Object.fromEntries(repeated.map((name) => [name, parameters.getAll(name)])),
    }),
    headers: Object.fromEntries(
      headers.map(([name, value]) => [name, typeof value === 'string' ? value : (value[0] as string)]),
    ),
    repeatedHeaders: Object.fromEntries(
      headers.filter((header): header is [string, string[]] => typeof header[1] !== 'string'),
    ),
    ...(recorded.body !== undefined && { bodyText: pythonJson(recorded.body) }),
    ...(recorded.bodyText !== undefined && { bodyText: recorded.bodyText }),
  };
  const connection = connections[recorded.user];
  if (!connection) throw new Error(`the recordings know no user ${recorded.user}`);
  if (requestInfo(request).verb !== 'watch') {
    const answer = answerOf(await server.handle(request, connection));
    if (!parameters.has('watch') || answer.status !== 200) return answer;
    const { body, ...rest } = answer;
    return { ...rest, events: [body as WatchEvent] };
  }
  try {
    const events: WatchEvent[] = [];
    const opened = await server.watch(request, connection);
    for (let event = await opened.events.receive(); event; event = await opened.events.receive())
      events.push(event);
    return { status: 200, headers: { 'Content-Type': 'application/json' }, events };
  } catch (error) {
    if (!(error instanceof StatusError)) throw error;
    const { status } = error;
    return { status: status.code, headers: { 'Content-Type': 'application/json' }, body: status };
  }
}

/** Converts a response to the recordings' format, which only has three headers. */
function answerOf({ status, headers, body }: ApiResponse): Answer {
  const recordedHeaders = Object.entries({
    'Content-Type': headers['content-type'],
    Warning: headers.warning?.length === 1 ? headers.warning[0] : headers.warning,
    'Retry-After': headers['retry-after'],
  }).filter(([, value]) => value !== undefined);
  return {
    status,
    headers: Object.fromEntries(recordedHeaders),
    ...(typeof body === 'string' ? { bodyText: body } : body !== undefined && { body }),
  };
}

function splitOnce(text: string, separator: string): [string, string] {
  const at = text.indexOf(separator);
  return at < 0 ? [text, ''] : [text.slice(0, at), text.slice(at + 1)];
}
