/**
 * Posts an AdmissionReview or a ConversionReview to the server in a webhook's `clientConfig`.
 * Source: k8s.io/apiserver/pkg/util/webhook/client.go; k8s.io/client-go/rest/request.go.
 */

import { describeGenericError } from '../../api/client/generic-errors.ts';
import {
  callLocalServer,
  describeCallFailure,
  isReachable,
  readBody,
} from '../../api/client/local-server.ts';
import { goQuote } from '../../api/encoding/go-quote.ts';
import type { WebhookClientConfig } from '../../api/generated/apiextensions-v1.ts';
import type { Pod, Service } from '../../api/generated/core-v1.ts';
import type { Endpoints } from '../../api/generated/endpoints-v1.ts';
import { selectorFromSet } from '../../api/selectors.ts';
import type { AdmissionContext } from '../../plugin-api/admission/admission.ts';
import { notesOf, notSimulated } from '../../sim/notes.ts';
import { podNetwork } from '../pod-network.ts';
import { callReaderCode } from './webhook.ts';
import type { WebhookAnswer, WebhookServer } from './webhook-server.ts';

export interface WebhookCall<Review> {
  readonly name: string;
  readonly clientConfig: WebhookClientConfig;
  readonly timeoutSeconds: number;
  readonly review: Review;
}

/** Posts a review and returns the response. If the call fails, calls `refuse` with Go's error message. */
export async function postReview<Review>(
  { name, clientConfig, timeoutSeconds, review }: WebhookCall<Review>,
  servers: readonly WebhookServer<Review>[],
  server: AdmissionContext['server'],
  refuse: (why: string) => never,
): Promise<WebhookAnswer> {
  const { sim } = server;
  const { address, path } = targetOf(clientConfig);
  const url = `https://${address}${path}?timeout=${timeoutSeconds}s`;
  const fail = (why: string): never => refuse(`Post "${url}": ${why}`);
  const { service, caBundle } = clientConfig;
  const backend = service && server.lookup<Service>('', 'services', service.namespace, service.name);
  if (service && !backend) fail(`service ${goQuote(service.name)} not found`);
  const { port = 443 } = service ?? {};
  const hasPort =
    backend?.spec?.type === 'ExternalName' || backend?.spec?.ports?.some((each) => each.port === port);
  if (backend && !hasPort)
    fail(`no service port ${port} found for service ${goQuote(backend.metadata.name ?? '')}`);
  // If the cluster has no simulated webhook servers, call a webhook on this machine over real HTTPS.
  if (servers.length === 0 && caBundle && isReachable(url)) {
    const tls = { caData: caBundle };
    const answer = await callLocalServer(sim, { name, url, body: review, timeoutSeconds, tls });
    return 'failure' in answer
      ? fail(describeCallFailure(url, answer) ?? 'context deadline exceeded')
      : answer;
  }
  const webhookServer = servers.find((each) => each.address === address);
  const podFailure = backend && !webhookServer && (await callPod(server, backend, port, name));
  if (podFailure) fail(podFailure);
  if (!webhookServer || (backend && !isServed(backend, server)))
    return fail(describeDialError(backend ? `${backend.spec?.clusterIP}:${port}` : address));
  if (webhookServer.caBundle !== undefined && webhookServer.caBundle !== caBundle)
    fail('tls: failed to verify certificate: x509: certificate signed by unknown authority');
  const requestPath = `${path}?timeout=${timeoutSeconds}s`;
  const outcome = await callReaderCode(sim, name, timeoutSeconds, () =>
    webhookServer.post(requestPath, review),
  );
  if (!outcome) return fail('context deadline exceeded');
  return 'error' in outcome ? fail('EOF') : outcome.value;
}

function targetOf({ url, service }: WebhookClientConfig): { address: string; path: string } {
  if (service) {
    const { namespace, name, path, port = 443 } = service;
    return { address: `${name}.${namespace}.svc:${port}`, path: path || '/' };
  }
  const [, address = '', path = ''] = /^https:\/\/([^/]*)(.*)$/.exec(url ?? '') ?? [];
  return { address: /:\d+$/.test(address) ? address : `${address}:443`, path: path || '/' };
}

/**
 * Whether a Service selects a ready Pod. If it doesn't, kube-proxy refuses the connection. Also true without
 * a selector, for a server outside the cluster. Source: k8s.io/apiserver/pkg/util/proxy `ResolveCluster`.
 */
function isServed({ metadata, spec }: Service, server: AdmissionContext['server']): boolean {
  if (!spec?.selector) return true;
  const selector = selectorFromSet(spec.selector);
  return server
    .list<Pod>('', 'pods', metadata.namespace)
    .filter((pod) => selector.matches(pod.metadata.labels ?? {}))
    .some((pod) => pod.status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'));
}

/**
 * Connects to a Pod behind a Service, and returns the error message for the call, which always fails because
 * webhooks in Pods aren't simulated. Returns undefined if nothing listens there.
 */
async function callPod(
  server: AdmissionContext['server'],
  { metadata, spec }: Service,
  port: number,
  webhook: string,
): Promise<string | undefined> {
  const portName = spec?.ports?.find((each) => each.port === port)?.name;
  const { subsets = [] } =
    server.lookup<Endpoints>('', 'endpoints', metadata.namespace ?? '', metadata.name ?? '') ?? {};
  const [target] = subsets.flatMap(({ addresses = [], ports = [] }) =>
    ports
      .filter(({ name }) => name === portName)
      .flatMap(({ port }) => addresses.map(({ ip }) => ({ address: ip, port }))),
  );
  const network = target && (await podNetwork(server.sim).load?.());
  // A connection that fails is reported as refused.
  const listener = target && (await network?.connect(target).catch(() => undefined));
  if (!listener) return undefined;
  if (listener.http && !listener.tls) return 'http: server gave HTTP response to HTTPS client';
  const instead = 'Its Pod accepts the connection, but the call fails here.';
  notesOf(server.sim).add(notSimulated(`the server of the webhook ${webhook}`, instead));
  return 'EOF';
}

function describeDialError(address: string): string {
  const [name = ''] = address.split(':');
  return /^[\d.]+$/.test(name)
    ? `dial tcp ${address}: connect: connection refused`
    : `dial tcp: lookup ${name}: no such host`;
}

export function checkAnswerStatus(answer: WebhookAnswer, refuse: (why: string) => never): void {
  const { status = 200, body } = answer;
  if (status < 200 || status > 206) refuse(describeHttpError(status, body));
}

/** Returns the error message for an HTTP response with a failure status. */
function describeHttpError(status: number, body: unknown): string {
  const value = typeof body === 'string' ? readBody(body) : body;
  if ((value as { kind?: unknown } | null)?.kind === 'Status')
    return String((value as { message?: unknown }).message ?? '');
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  return describeGenericError(status, text)[1];
}
