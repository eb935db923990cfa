/** Reads the trace to find out what the admission chain did with an object. */

import { deepEqual, type KubeObject, objectKey } from '../../api/object.ts';
import type { PatchOperation } from '../../api/patch/json-patch.ts';
import type { ChainLink, Displayable, View } from '../../display/display.ts';
import type { TraceEvent } from '../../trace/events.ts';
import { MUTATING_WEBHOOKS, pluginOrder, VALIDATING_WEBHOOKS } from './order.ts';

/** What each admission plugin and webhook did to a new Pod, in order. Other kinds aren't recorded. */
export class AdmissionRecord implements Displayable {
  /** The object's namespace and name: `default/nginx`. */
  readonly name: string;
  readonly links: readonly ChainLink[];
  /** The object before admission, with its defaults filled in. */
  readonly before: unknown;
  /** The object after the last change. */
  readonly after: unknown;

  constructor(name: string, links: readonly ChainLink[], before: unknown, after: unknown) {
    this.name = name;
    this.links = links;
    this.before = before;
    this.after = after;
  }

  view(): View {
    const { name, links, before, after } = this;
    return { kind: 'chain', title: `Admission of ${name}`, links, before, after };
  }
}

/** Returns the admission record of the latest Pod created with this `name` or `namespace/name`. */
export function admissionRecordOf(events: Iterable<TraceEvent>, name: string): AdmissionRecord | undefined {
  const creates = new Map<number, { key: string; before: KubeObject; events: TraceEvent[] }>();
  const verbs = new Map<number, string>();
  let last: number | undefined;
  for (const event of events) {
    if (!('request' in event.data)) continue;
    const id = event.data.request as number;
    if (event.kind === 'request.received') verbs.set(id, event.data.verb);
    if (event.kind === 'object.defaulted' && verbs.get(id) === 'create' && !creates.has(id)) {
      const before = event.data.object as KubeObject;
      const key = objectKey(before);
      if (before.kind !== 'Pod' || (key !== name && before.metadata.name !== name)) continue;
      creates.set(id, { key, before, events: [] });
      last = id;
    }
    creates.get(id)?.events.push(event);
  }
  const create = last === undefined ? undefined : creates.get(last);
  if (!create) return undefined;
  let after: unknown = create.before;
  for (const event of create.events) {
    if (event.kind === 'admission.mutated' || event.kind === 'object.defaulted') after = event.data.object;
  }
  return new AdmissionRecord(create.key, buildLinks(create.events), create.before, after);
}

type AdmissionEvent = TraceEvent<
  'hook.called' | 'admission.mutated' | 'admission.failed' | 'admission.validated'
>;

const isAdmission = (event: TraceEvent): event is AdmissionEvent =>
  /^(?:hook\.called|admission\.(?:mutated|failed|validated))$/.test(event.kind);

/** The plugins that run when a Pod is created, limited to those that the simulation implements. */
const podPlugins = [
  'NamespaceLifecycle',
  'ServiceAccount',
  'Priority',
  'DefaultTolerationSeconds',
  'RuntimeClass',
];

function buildLinks(events: readonly TraceEvent[]): ChainLink[] {
  const links: ChainLink[] = [];
  const mutating = pluginOrder.map(({ name }) => name);
  const disabled = events.flatMap(({ kind, data }) =>
    kind === 'admission.passed' && data.isDisabled ? [data.plugin] : [],
  );
  let position = 0;
  /** Records that the remaining plugins before the index `until` left the object unchanged. */
  const passUnchanged = (until: number): void => {
    for (; position < until; position++) {
      const name = mutating[position] ?? '';
      if (podPlugins.includes(name) && !disabled.includes(name))
        links.push({ name, phase: 'mutating', outcome: 'unchanged' });
    }
  };
  let round = 1;
  let isMutationDone = false;
  for (const event of events) {
    if (event.kind === 'object.validated' && !isMutationDone) {
      if (round === 1) passUnchanged(mutating.length);
      isMutationDone = true;
    }
    if (!isAdmission(event)) continue;
    const { plugin } = event.data;
    const at = mutating.indexOf(plugin);
    if (!isMutationDone && at >= 0) {
      if (at < position - 1) {
        if (round === 1) passUnchanged(mutating.length);
        round++;
        position = mutating.length;
      }
      if (round === 1) {
        passUnchanged(at);
        position = at + 1;
      }
    }
    const phase = isMutationDone || plugin === VALIDATING_WEBHOOKS ? 'validating' : 'mutating';
    addLink(links, event, phase, round);
  }
  if (
    !isMutationDone &&
    round === 1 &&
    links.every(({ outcome }) => outcome !== 'denied' && outcome !== 'failed')
  ) {
    passUnchanged(mutating.length);
  }
  return links;
}

/** Adds a trace event's outcome to `links`. A webhook call adds an entry, which the answer overwrites. */
function addLink(links: ChainLink[], event: AdmissionEvent, phase: ChainLink['phase'], round: number): void {
  const binding = 'binding' in event.data ? ` (${event.data.binding})` : '';
  const name = `${event.data.hook ?? event.data.plugin}${binding}`;
  const again = round > 1 && phase === 'mutating' ? 'called again because a webhook changed the object' : '';
  const put = (outcome: ChainLink['outcome'], note = again, patch?: readonly PatchOperation[]): void => {
    const link: ChainLink = { name, phase, outcome, ...(note && { note }), ...(patch && { patch }) };
    const previous = links.at(-1);
    const isAnswer = event.kind !== 'hook.called' && event.data.hook !== undefined;
    const open = links.findLastIndex((each) => each.name === name && each.phase === phase);
    if (isAnswer && open >= 0) links[open] = link;
    else if (previous === undefined || !deepEqual(previous, link)) links.push(link);
  };
  switch (event.kind) {
    case 'hook.called':
      return put(event.data.plugin === MUTATING_WEBHOOKS ? 'unchanged' : 'allowed');
    case 'admission.mutated':
      return put('changed', again, event.data.patch);
    case 'admission.failed':
      return put('failed', `${event.data.message}${event.data.ignored ? ' (ignored)' : ''}`);
    case 'admission.validated':
      return put(event.data.allowed ? 'allowed' : 'denied', event.data.message);
  }
}
