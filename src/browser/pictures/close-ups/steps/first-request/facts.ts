/** What the trace says about a Service: its Pods, the rules on the client's node, and where the requests went. */
import type { Pod, TraceEvent } from '#engine';
import type { Service } from '../../../../../engine/api/generated/core-v1.ts';
import type { EndpointSlice } from '../../../../../engine/api/generated/discovery-v1.ts';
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

export interface ServiceRequest {
  /** The Pod address that the rules rewrote the request's destination to. */
  readonly address?: string | undefined;
  readonly isAnswered: boolean;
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

const keyOf = ({ metadata }: Service | Pod): string => `${metadata.namespace}/${metadata.name}`;
const subjectOf = (service: Service): string => `Service ${keyOf(service).replace(/^default\//, '')}`;

const servicesOf = (run: Run): Service[] =>
  objectsOf<Service>(run, 'Service').filter(
    (service) => keyOf(service) !== 'default/kubernetes' && /^\d/.test(service.spec?.clusterIP ?? ''),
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
  const clientPod = objectsOf<Pod>(run, 'Pod').find((pod) => keyOf(pod) === failedLookup?.client);

  const allSyncs = ofKind(run.events, 'proxy.synced');
  const node =
    last?.node ??
    clientPod?.spec.nodeName ??
    allSyncs.find(({ data }) => data.node !== 'control-plane')?.data.node ??
    'a node';
  const syncs = allSyncs.filter(({ data }) => data.node === node);
  const endpointsIn = (sync: Sync | undefined) =>
    sync?.data.rules.find((rule) => rule.service === keyOf(service) && rule.port === port)?.endpoints;
  const endpoints = endpointsIn(syncs.at(-1)) ?? [];
  // Find when the rules last changed, to leave out the requests that followed older rules.
  const outdated = syncs.findLastIndex(
    (sync) => JSON.stringify(endpointsIn(sync)) !== JSON.stringify(endpoints),
  );
  const since = syncs[outdated + 1]?.at ?? 0;
  const sent = traffic.filter((each) => each.client === last?.client && each.port === last?.port);
  const current = sent.filter(({ sentAt }) => sentAt >= since);
  const requests = current.slice(-REQUESTS_MAX);

  return {
    service: nameOf(keyOf(service)),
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
      const endpoint = endpoints.find(({ address }) => address === backend.address);
      return { ...backend, port: endpoint?.port, isInRules: endpoint !== undefined };
    }),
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

export const podsReached = ({ total }: Facts): number => total.pods;

export const failedRequestCount = ({ total }: Facts): number => total.failed;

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
