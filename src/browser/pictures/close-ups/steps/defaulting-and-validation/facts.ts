/** Reads a new Pod's defaults, resource requests and limits, and validation errors from the trace. */

import { qosClass } from '@one-pod/simulator/api/qos-class.ts';
import { isQuantity, quantityMillis } from '@one-pod/simulator/api/quantities.ts';
import type { Node, Pod, TraceEvent } from '#engine';
import { podCreationEventsOf, podsOf, readRequests } from '../../../../../explain/questions/requests.ts';
import { isCreation, nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf, podVersions, writesOf } from '../../../../../explain/questions/versions.ts';
import { buildLinesWithLateLimits, buildSpecLines, type SpecLine } from './spec-lines.ts';

export const RESOURCES = ['cpu', 'memory'] as const;
export type Resource = (typeof RESOURCES)[number];

export interface ResourceAmount {
  /** The quantity as written in the Pod, such as `500m`. */
  readonly text: string;
  /** The quantity as a number of CPUs or bytes. */
  readonly value: number;
  /** `copied later` is a request that defaulting copied from a limit that admission had added. */
  readonly origin: 'sent' | 'copied' | 'admission' | 'copied later';
}

export type ResourceAmounts = { readonly [Each in Resource]?: ResourceAmount };

export interface ValidationMistake {
  readonly field: string;
  readonly message: string;
}

export interface Facts {
  readonly pod: string;
  /** The Pod's spec, right after defaulting. */
  readonly lines: readonly SpecLine[];
  /** The first container's limits and requests after mutating admission. */
  readonly limits: ResourceAmounts;
  readonly requests: ResourceAmounts;
  /** The API server's message, if it couldn't decode the Pod. */
  readonly unreadable?: string;
  /** `qosClass` and `mistakes` are undefined if the Pod was rejected before validation. */
  readonly qosClass?: string;
  readonly mistakes?: readonly ValidationMistake[];
  /** The node that the Pod went to, and its size in CPUs and bytes. */
  readonly node?: { readonly name: string } & Readonly<Record<Resource, number>>;
}

export const subjects = (run: Run): string[] => [
  ...new Set([...podsOf(run), ...findUndecodablePods(run).keys()]),
];

export function read(run: Run, pod: string): Facts | undefined {
  const request = podCreationEventsOf(run, pod);
  const [defaulted] = ofKind(request, 'object.defaulted');
  if (!defaulted) return readUndecodablePod(run, pod);
  const [validated] = ofKind(request, 'object.validated');
  const end = (validated ?? request.at(-1) ?? defaulted).id;
  const versions = podVersions(run, pod).filter(({ event }) => event <= end);
  const admitted = versions.at(-1)?.object as Pod;
  const amounts = (list: List): ResourceAmounts =>
    amountsOf(listOf(versions[0]?.object, list), listOf(defaulted.data.object, list), listOf(admitted, list));
  const requests = markLateCopies(amounts('requests'), request);
  const origins = Object.values(requests).map(({ origin }) => origin);
  const hasLateLimits = hasLateCopies(request) && !origins.includes('admission');
  const node = nodeOf(run, pod, end);
  return {
    pod: nameOf(pod),
    lines: hasLateLimits
      ? buildLinesWithLateLimits(versions[0]?.object, defaulted.data.object as Pod, admitted)
      : buildSpecLines(versions[0]?.object, defaulted.data.object),
    limits: amounts('limits'),
    requests,
    ...(validated && {
      qosClass: qosClass({ ...admitted, spec: admitted.spec ?? {} }),
      mistakes: validated.data.causes.map(({ field = '', message = '' }) => ({ field, message })),
    }),
    ...(node && { node }),
  };
}

interface UndecodablePod {
  readonly body: unknown;
  readonly refusal: TraceEvent<'response.sent'>;
}

/** Finds the Pods that the API server couldn't decode (status 400), keyed by `namespace/name`. */
export function findUndecodablePods(run: Run): Map<string, UndecodablePod> {
  const pods = new Map<string, UndecodablePod>();
  for (const { received, events } of readRequests(run)) {
    const namespace = /namespaces\/([^/]+)\/pods(?:\?|$)/.exec(received.data.path)?.[1];
    const [refusal] = ofKind(events, 'response.sent');
    const sent = run.events[(received.cause ?? 0) - 1];
    if (!namespace || refusal?.data.status !== 400 || sent?.kind !== 'request.sent') continue;
    const { body } = sent.data;
    const pod = (body as Partial<Pod> | undefined)?.metadata?.name;
    if (typeof pod === 'string') pods.set(`${namespace}/${pod}`, { body, refusal });
  }
  return pods;
}

function readUndecodablePod(run: Run, pod: string): Facts | undefined {
  const { body, refusal } = findUndecodablePods(run).get(pod) ?? {};
  if (!refusal) return undefined;
  const amounts = (list: List): ResourceAmounts =>
    amountsOf(listOf(body, list), listOf(body, list), listOf(body, list));
  return {
    pod: nameOf(pod),
    lines: buildSpecLines(body, body),
    limits: amounts('limits'),
    requests: amounts('requests'),
    unreadable: refusal.data.message ?? '',
  };
}

type List = 'limits' | 'requests';
type Quantities = Readonly<Record<string, string | number>>;

const listOf = (pod: unknown, list: List): Quantities =>
  (pod as Partial<Pod> | undefined)?.spec?.containers?.[0]?.resources?.[list] ?? {};

const numberOf = (quantity: unknown): number =>
  isQuantity(String(quantity)) ? Math.max(0, quantityMillis(String(quantity)) / 1000) : 0;

function amountsOf(sent: Quantities, defaulted: Quantities, admitted: Quantities): ResourceAmounts {
  const entries = RESOURCES.filter((resource) => admitted[resource] !== undefined).map(
    (resource): [Resource, ResourceAmount] => {
      const text = String(admitted[resource]);
      const origin =
        text !== String(defaulted[resource]) ? 'admission' : resource in sent ? 'sent' : 'copied';
      return [resource, { text, value: numberOf(text), origin }];
    },
  );
  return Object.fromEntries(entries);
}

const countRequests = (pod: unknown): number =>
  ((pod as Partial<Pod> | undefined)?.spec?.containers ?? []).flatMap(({ resources }) =>
    Object.keys(resources?.requests ?? {}),
  ).length;

/** Whether defaulting added a request to any container when it ran again, after a webhook's patch. */
const hasLateCopies = (events: readonly TraceEvent[]): boolean =>
  ofKind(events, 'object.defaulted')
    .slice(1)
    .some(({ data }) => countRequests(data.object) > countRequests(data.before));

/** Marks the requests that defaulting filled in when it ran again, after a webhook's patch. */
function markLateCopies(requests: ResourceAmounts, events: readonly TraceEvent[]): ResourceAmounts {
  const reruns = ofKind(events, 'object.defaulted').slice(1);
  const entries = Object.entries(requests).map(([resource, amount]): [string, ResourceAmount] => {
    const isCopied = reruns.some(
      ({ data }) =>
        !(resource in listOf(data.before, 'requests')) &&
        listOf(data.object, 'requests')[resource] === amount.text,
    );
    return [resource, isCopied ? { ...amount, origin: 'copied later' } : amount];
  });
  return Object.fromEntries(entries);
}

function nodeOf(run: Run, pod: string, after: number): Facts['node'] {
  const writes = writesOf(run, pod).filter(({ id }) => id > after);
  const name = (writes.at(-1)?.data.value as Pod | undefined)?.spec.nodeName;
  const isCreated = writes.some(isCreation);
  const allocatable = objectsOf<Node>(run, 'Node').find(({ metadata }) => metadata.name === name)?.status
    ?.allocatable;
  return name && isCreated && allocatable
    ? { name, cpu: numberOf(allocatable['cpu']), memory: numberOf(allocatable['memory']) }
    : undefined;
}
