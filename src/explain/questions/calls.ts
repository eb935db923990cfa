/**
 * Lists the calls to the reader's plugins, webhooks, policies and controllers in a run, with each one's input
 * and result.
 */
import { MUTATING_WEBHOOKS } from '@one-pod/simulator/internal/apiserver/admission/order.ts';
import type { KubeObject, TraceEvent } from '#engine';
import { toYaml } from '../object-text.ts';
import { nameOf, ofKind, type Run } from './run.ts';

export interface ReaderCall {
  /** The call's index among the run's calls. */
  readonly id: number;
  readonly kind: 'score' | 'filter' | 'webhook' | 'policy' | 'reconcile';
  /** The name of the plugin, webhook, policy or controller. */
  readonly callee: string;
  /** The name of the Pod or other object that the call is about. */
  readonly object: string;
  /** The node's name for a scheduler plugin, or else the same as `object`. */
  readonly input: string;
  /** The result in one word or number, such as `100`, `patch` or `rejected`. */
  readonly result: string;
  readonly isRefusal?: boolean;
  /** The full result: the patch, the reason for a refusal, or a controller's writes. */
  readonly detail?: string;
  /** The id of the event that shows the call. */
  readonly event: number;
}

type UnnumberedCall = Omit<ReaderCall, 'id'>;
type CallResult = Pick<ReaderCall, 'result' | 'isRefusal' | 'detail'>;

/**
 * The maximum number of calls to list. A plugin is called for every node and Pod, so there can be very many.
 */
export const CALLS_MAX = 200;

export function readCalls(run: Run): ReaderCall[] {
  return [...pluginCalls(run), ...admissionCalls(run), ...reconcileCalls(run)]
    .sort((a, b) => a.event - b.event)
    .slice(0, CALLS_MAX)
    .map((call, id) => ({ id, ...call }));
}

function pluginCalls({ events }: Run): UnnumberedCall[] {
  let customPlugins: readonly string[] = [];
  return ofKind(events, 'cycle.started', 'nodes.filtered', 'nodes.scored').flatMap(
    (event): UnnumberedCall[] => {
      if (event.kind === 'nodes.filtered')
        return customPlugins.flatMap((plugin) => filterCalls(event, plugin));
      if (event.kind === 'nodes.scored') return customPlugins.flatMap((plugin) => scoreCalls(event, plugin));
      customPlugins = event.data.custom ?? [];
      return [];
    },
  );
}

const byInput = (a: UnnumberedCall, b: UnnumberedCall): number =>
  a.input.localeCompare(b.input, 'en', { numeric: true });

function scoreCalls({ id, data }: TraceEvent<'nodes.scored'>, callee: string): UnnumberedCall[] {
  const { raw = [] } = data.plugins.find(({ plugin }) => plugin === callee) ?? {};
  const common = { kind: 'score', callee, object: nameOf(data.pod), event: id } as const;
  return raw
    .slice(0, CALLS_MAX)
    .map((points, index) => ({ ...common, input: data.nodes[index] ?? '', result: `${points}` }))
    .sort(byInput);
}

/** Lists a Filter plugin's calls. It isn't called for nodes that an earlier plugin refused. */
function filterCalls({ id, data }: TraceEvent<'nodes.filtered'>, callee: string): UnnumberedCall[] {
  const position = data.plugins.indexOf(callee);
  if (position < 0 || data.skipped.includes(callee)) return [];
  const common = { kind: 'filter', callee, object: nameOf(data.pod), event: id } as const;
  const refusedLater = data.refused.filter(({ plugin }) => data.plugins.indexOf(plugin) > position);
  const passed = [...data.feasible, ...refusedLater.map(({ node }) => node)];
  const refused = data.refused.filter(({ plugin }) => plugin === callee);
  return [
    ...passed.map((input) => ({ ...common, input, result: 'passes' })),
    ...refused.map(({ node, reasons }) => ({ ...common, input: node, ...refusal('no', reasons.join(', ')) })),
  ].sort(byInput);
}

const refusal = (result: string, detail: string | undefined): CallResult => ({
  result,
  isRefusal: true,
  ...(detail && { detail }),
});

/**
 * Lists the calls to webhooks and policies. A webhook has a `hook.called` event, which a result event follows,
 * unless a mutating webhook changes nothing. A policy only has the result event.
 */
function admissionCalls({ events }: Run): UnnumberedCall[] {
  const calls: UnnumberedCall[] = [];
  const names = new Map<number, string>();
  const lastCalls = new Map<string, UnnumberedCall>();
  /** Each request's last call to a mutating webhook, until the request goes on. */
  const mutating = new Map<number, UnnumberedCall>();
  const kinds = ['hook.called', 'admission.mutated', 'admission.validated', 'admission.failed'] as const;
  for (const event of ofKind(
    events,
    'request.received',
    'object.decoded',
    'object.validated',
    'response.sent',
    ...kinds,
  )) {
    const returned = mutating.get(event.data.request);
    if (returned) Object.assign(returned, { result: 'allowed' });
    mutating.delete(event.data.request);
    if (event.kind === 'object.validated' || event.kind === 'response.sent') continue;
    if (event.kind === 'request.received') {
      if (event.data.name) names.set(event.data.request, event.data.name);
      continue;
    }
    if (event.kind === 'object.decoded') {
      const { name, generateName } = (event.data.object as Partial<KubeObject> | null)?.metadata ?? {};
      names.set(event.data.request, name ?? `${generateName ?? ''}…`);
      continue;
    }
    const { request, hook } = event.data;
    if (hook === undefined) continue;
    const object = names.get(request) ?? 'request';
    const call = { callee: hook, object, input: object, event: event.id, result: 'no answer' };
    const key = `${request} ${hook}`;
    if (event.kind === 'hook.called') {
      const called: UnnumberedCall = { ...call, kind: 'webhook' };
      lastCalls.set(key, called);
      if (event.data.plugin === MUTATING_WEBHOOKS) mutating.set(request, called);
      calls.push(called);
      continue;
    }
    const called = lastCalls.get(key);
    if (called) Object.assign(called, resultIn(event));
    else calls.push({ ...call, kind: 'policy', ...resultIn(event) });
  }
  // Drop calls about the book's nginx Pod from before the trial, which could be mistaken for the reader's
  // objects.
  const start = ofKind(events, 'trial.started').find(({ data }) => data.wanted === 'objects')?.id ?? 0;
  return calls.filter(({ object, event }) => object !== 'nginx' || event > start);
}

function resultIn({
  kind,
  data,
}: TraceEvent<'admission.mutated' | 'admission.validated' | 'admission.failed'>): CallResult {
  if (kind === 'admission.failed') return refusal('error', data.message);
  if (kind === 'admission.validated')
    return data.allowed ? { result: 'allowed' } : refusal('rejected', data.message);
  const operations = (data.returned ?? data.patch).map((operation) => {
    const value = 'value' in operation ? toYaml(operation.value).trimEnd() : '';
    const from = 'from' in operation ? ` from ${operation.from}` : '';
    const start = `${operation.op} ${operation.path}${from}`;
    return value === '' ? start : `${start}\n${value.replace(/^/gm, '  ')}`;
  });
  return { result: 'patch', detail: operations.join('\n') };
}

const verbs: Readonly<Record<string, string>> = {
  POST: 'create',
  PUT: 'update',
  PATCH: 'patch',
  DELETE: 'delete',
};

/** Lists the calls to a controller's `reconcile`, with the writes that it sent as the result. */
function reconcileCalls({ events }: Run): UnnumberedCall[] {
  const calls: UnnumberedCall[] = [];
  const writes = new Map<string, { verb: string; path: string }[]>();
  for (const event of ofKind(
    events,
    'reconcile.started',
    'request.sent',
    'reconcile.finished',
    'reconcile.failed',
  )) {
    if (event.kind === 'reconcile.started') writes.set(event.actor, []);
    else if (event.kind === 'request.sent') {
      const verb = verbs[event.data.method];
      if (verb) writes.get(event.actor)?.push({ verb, path: event.data.path });
    } else {
      const object = nameOf(event.data.key);
      const written = writes.get(event.actor) ?? [];
      const answer =
        event.kind === 'reconcile.failed'
          ? refusal('error', event.data.error)
          : {
              result: [...new Set(written.map(({ verb }) => verb))].join(', ') || 'no writes',
              ...(written.length > 0 && {
                detail: written.map(({ verb, path }) => `${verb} ${path}`).join('\n'),
              }),
            };
      calls.push({
        kind: 'reconcile',
        callee: event.data.controller,
        object,
        input: object,
        event: event.id,
        ...answer,
      });
    }
  }
  return calls;
}
