/** Reads a Service from a trace: its Pods, kube-proxy's rules on the client's node, and the requests. */

import type { Service } from '@one-pod/simulator/api/generated/core-v1.ts';
import type { EndpointSlice } from '@one-pod/simulator/api/generated/discovery-v1.ts';
import { objectKey } from '@one-pod/simulator/api/object.ts';
import type { RuleEndpoint, ServiceRule } from '@one-pod/simulator/internal/kube-proxy/rules.ts';
import type { Pod, TraceEvent } from '#engine';
import { nameOf, ofKind, type Run } from '../../../../../explain/questions/run.ts';
import { objectsOf } from '../../../../../explain/questions/versions.ts';

type Sync = TraceEvent<'proxy.synced'>;

/** One endpoint of the Service. */
export interface Backend {
  readonly name: string;
  readonly address: string;
  /** The target port of the endpoint's kube-proxy rule. Undefined if it has no rule. */
  readonly port?: number | undefined;
  readonly isReady: boolean;
  /** Whether kube-proxy's rules on the client's node include this endpoint. */
  readonly isInRules: boolean;
}

/** A running Pod that looks like one of the Service's, but doesn't match its selector. */
export interface UnselectedPod extends Backend {
  /** What the Pod has instead of the selector's label, such as `app=shop` or `no app label`. */
  readonly mismatch: string;
}

export interface ServiceRequest {
  /** The Pod address that the rules rewrote the request's destination to. */
  readonly address?: string | undefined;
  readonly isAnswered: boolean;
}

/** What the rules on the client's node do with a connection to the Service's address. */
export interface NodeRules {
  readonly action: 'forward' | 'reject' | 'drop';
  readonly protocol: string;
  /** How many endpoints the rules choose from. */
  readonly endpointCount: number;
  /** Whether `internalTrafficPolicy: Local` limits the rules to the node's own Pods. */
  readonly isLocal: boolean;
  /** Whether `sessionAffinity: ClientIP` sends a client to the same Pod each time. */
  readonly isSticky: boolean;
}

export interface Facts {
  readonly service: string;
  readonly selector: string;
  readonly clusterIP: string;
  readonly servicePort: number;
  /** The port that the client asked for. */
  readonly port: number;
  /** The client's node or, without a client, any node. */
  readonly node: string;
  readonly client?: string | undefined;
  /** The name that the client looked up, if it didn't use the address. */
  readonly askedFor?: string | undefined;
  /** A name that CoreDNS didn't know, if no request has reached the Service's address. */
  readonly unknownName?: string | undefined;
  readonly backends: readonly Backend[];
  readonly unselected: readonly UnselectedPod[];
  /** Whether the selector matches any Pod, even one that has no address yet. */
  readonly hasSelectedPods: boolean;
  /** Whether `publishNotReadyAddresses` lists every Pod as ready. */
  readonly ignoresReadiness: boolean;
  /** The Service's `trafficDistribution`, such as `PreferSameNode`. */
  readonly distribution?: string | undefined;
  /** The Service's rules on `node`. Undefined if kube-proxy hasn't written any. */
  readonly rules: NodeRules | undefined;
  /** Whether a request reached the Service through another address, such as a node port. */
  readonly hasOtherTraffic: boolean;
  /** The client's latest requests, in order. */
  readonly requests: readonly ServiceRequest[];
  /** Totals for all of the client's requests under the current rules, even those that `requests` omits. */
  readonly total: { readonly sent: number; readonly failed: number; readonly pods: number };
  /** Whether the client also sent requests before kube-proxy's rules last changed. */
  readonly hasEarlier: boolean;
  /** Whether all of `requests` were routed to an endpoint, and then timed out. */
  readonly areDropped: boolean;
  /** Whether a rule matched the requests. False if they went to a port that the Service doesn't have. */
  readonly hasRule: boolean;
}

const REQUESTS_MAX = 12;

const subjectOf = (service: Service): string => `Service ${objectKey(service).replace(/^default\//, '')}`;

const servicesOf = (run: Run): Service[] =>
  objectsOf<Service>(run, 'Service').filter(
    (service) => objectKey(service) !== 'default/kubernetes' && /^\d/.test(service.spec?.clusterIP ?? ''),
  );

export const subjects = (run: Run): string[] => servicesOf(run).map(subjectOf);

export function read(run: Run, subject: string): Facts | undefined {
  const service = servicesOf(run).find((each) => subjectOf(each) === subject);
  if (!service) return undefined;
  const { clusterIP = '', selector = {}, ports = [] } = service.spec ?? {};
  const traffic = ofKind(run.events, 'traffic.sent')
    .map(({ data }) => data)
    .filter(({ to }) => to === clusterIP);
  const last = traffic.at(-1);
  const port = (ports.find((each) => each.port === last?.port) ?? ports[0])?.port ?? 0;

  const lookup = ofKind(run.events, 'dns.answered').at(-1)?.data;
  const failedLookup = !last && lookup?.addresses.length === 0 ? lookup : undefined;
  const client = last?.client ?? failedLookup?.client;
  const clientPod = objectsOf<Pod>(run, 'Pod').find((pod) => objectKey(pod) === failedLookup?.client);

  const allSyncs = ofKind(run.events, 'proxy.synced');
  const node =
    last?.node ??
    clientPod?.spec.nodeName ??
    allSyncs.find(({ data }) => data.node !== 'control-plane')?.data.node ??
    'a node';
  const syncs = allSyncs.filter(({ data }) => data.node === node);
  const ruleIn = (sync: Sync | undefined): ServiceRule | undefined =>
    sync?.data.rules.find((rule) => rule.service === objectKey(service) && rule.port === port);
  const rule = ruleIn(syncs.at(-1));
  const endpoints = endpointsOf(rule);
  // Find when the rules last changed, to leave out the requests that followed older rules.
  const outdated = syncs.findLastIndex(
    (sync) => JSON.stringify(endpointsOf(ruleIn(sync))) !== JSON.stringify(endpoints),
  );
  const since = rule ? (syncs[outdated + 1]?.at ?? 0) : 0;
  const sent = traffic.filter((each) => each.client === last?.client && each.port === last?.port);
  const current = sent.filter(({ sentAt }) => sentAt >= since);
  const requests = current.slice(-REQUESTS_MAX);

  return {
    service: nameOf(objectKey(service)),
    selector: Object.entries(selector)
      .map((pair) => pair.join('='))
      .join(', '),
    clusterIP,
    servicePort: port,
    port: last?.port ?? port,
    node,
    client: client && nameOf(client),
    unknownName: failedLookup?.name,
    askedFor: ofKind(run.events, 'dns.answered').findLast(
      ({ data }) => data.client === last?.client && data.addresses.includes(clusterIP),
    )?.data.name,
    backends: readEndpoints(run, service).map((backend) => {
      const endpoint = endpoints?.find(({ address }) => address === backend.address);
      return { ...backend, port: endpoint?.port, isInRules: endpoint !== undefined };
    }),
    unselected: readUnselectedPods(run, service, client),
    hasSelectedPods: objectsOf<Pod>(run, 'Pod').some(
      ({ metadata: { namespace, labels } }) =>
        namespace === service.metadata.namespace &&
        Object.entries(selector).every(([key, value]) => labels?.[key] === value),
    ),
    ignoresReadiness: service.spec?.publishNotReadyAddresses === true,
    distribution: service.spec?.trafficDistribution,
    rules: rule && summarizeRule(rule),
    hasOtherTraffic: ofKind(run.events, 'traffic.sent').some(
      ({ data }) => data.service === objectKey(service) && data.to !== clusterIP,
    ),
    requests: requests.map(({ endpoint, outcome }) => ({
      address: endpoint?.address,
      isAnswered: outcome === 'answered',
    })),
    total: {
      sent: current.length,
      failed: current.filter(({ outcome }) => outcome !== 'answered').length,
      pods: new Set(current.map(({ endpoint }) => endpoint?.address)).size,
    },
    hasEarlier: sent.length > current.length,
    areDropped:
      requests.length > 0 && requests.every(({ endpoint, outcome }) => endpoint && outcome === 'timed out'),
    hasRule: requests.every((each) => each.service !== undefined),
  };
}

/** Returns the endpoints that get the connections to a Service's cluster IP. */
const endpointsOf = (rule: ServiceRule | undefined): readonly RuleEndpoint[] | undefined =>
  rule?.local?.internal ? rule.local.endpoints : rule?.endpoints;

function summarizeRule(rule: ServiceRule): NodeRules {
  const endpointCount = endpointsOf(rule)?.length ?? 0;
  // kube-proxy only rejects connections if no other node has an endpoint either.
  const fallback = rule.endpoints.length > 0 ? 'drop' : 'reject';
  return {
    action: endpointCount > 0 ? 'forward' : fallback,
    protocol: rule.protocol,
    endpointCount,
    isLocal: rule.local?.internal === true,
    isSticky: rule.affinitySeconds !== undefined,
  };
}

export const podsReached = ({ total }: Facts): number => total.pods;

export const failedRequestCount = ({ total }: Facts): number => total.failed;

/** Finds the Pods that the selector misses, although they have one of its keys or a selected Pod's image. */
function readUnselectedPods(run: Run, service: Service, client: string | undefined): UnselectedPod[] {
  const selector = Object.entries(service.spec?.selector ?? {});
  const findWrongKey = ({ metadata }: Pod): string | undefined =>
    selector.find(([key, value]) => metadata.labels?.[key] !== value)?.[0];
  const imageOf = ({ spec }: Pod): string | undefined => spec.containers[0]?.image;
  const pods = objectsOf<Pod>(run, 'Pod').filter(
    (pod) => pod.metadata.namespace === service.metadata.namespace && objectKey(pod) !== client,
  );
  const images = pods.filter((pod) => !findWrongKey(pod)).map(imageOf);
  // A Pod that has just been relabeled can still be in the EndpointSlice.
  const listed = readEndpoints(run, service).map(({ name }) => name);
  return pods.flatMap((pod) => {
    const { name = '', labels = {} } = pod.metadata;
    const { phase, podIP = '', conditions = [] } = pod.status;
    const key = findWrongKey(pod);
    const isSimilar = images.includes(imageOf(pod)) || selector.some(([each]) => each in labels);
    if (!key || !isSimilar || phase !== 'Running' || listed.includes(name)) return [];
    return {
      name,
      address: podIP,
      isReady: conditions.some(({ type, status }) => type === 'Ready' && status === 'True'),
      isInRules: false,
      mismatch: key in labels ? `${key}=${labels[key]}` : `no ${key} label`,
    };
  });
}

/** Returns the endpoints in the Service's EndpointSlices, sorted by name. */
function readEndpoints(run: Run, { metadata }: Service): Omit<Backend, 'isInRules'>[] {
  return objectsOf<EndpointSlice>(run, 'EndpointSlice')
    .filter(
      (slice) =>
        slice.metadata.namespace === metadata.namespace &&
        slice.metadata.labels?.['kubernetes.io/service-name'] === metadata.name,
    )
    .flatMap(({ endpoints }) => endpoints ?? [])
    .map(({ addresses: [address = ''], targetRef, conditions }) => ({
      name: targetRef?.name ?? address,
      address,
      isReady: conditions?.ready !== false,
    }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));
}
