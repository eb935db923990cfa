/**
 * Checks a Pod's resource claims, hostname, DNS settings and RuntimeClass before the kubelet calls `RunPodSandbox`.
 * This file loads for the first Pod that sets one of those.
 * Source: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go, util/util.go, network/dns and runtimeclass, 1.36.4.
 */

import type { KubeObject } from '../../api/object.ts';
import { StatusError } from '../../api/status.ts';
import type { PodSandboxConfig } from '../../api/types/cri-v1.ts';
import type { ReadonlyPod } from '../../plugin-api/scheduling/readonly-pod.ts';
import { StartError } from '../containers/start-error.ts';
import type { WorkerContext } from '../worker-context.ts';

const HOSTNAME_LENGTH_MAX = 64;
const NAMESERVERS_MAX = 3;
const SEARCHES_MAX = 32;
const SEARCH_LINE_MAX = 2_048;

/** Builds the `RunPodSandbox` request. If a check fails, records an Event and throws a StartError. */
export async function buildSandboxRequest(
  { client, events }: WorkerContext,
  pod: ReadonlyPod,
  wanted: PodSandboxConfig,
): Promise<{ config: PodSandboxConfig; runtimeHandler?: string }> {
  const failure = (reason: string, message: string): StartError => {
    events.record(pod, 'Warning', reason, message);
    return new StartError(reason, message);
  };
  const noSandbox = (why: string): StartError =>
    failure('FailedCreatePodSandBox', `Failed to create pod sandbox: ${why}`);
  const { resourceClaims, runtimeClassName } = pod.spec;
  const { hostname = '' } = wanted;
  if (resourceClaims?.length)
    throw failure(
      'FailedPrepareDynamicResources',
      "Failed to prepare dynamic resources: this cluster doesn't simulate DRA drivers",
    );
  if (hostname.length > HOSTNAME_LENGTH_MAX && pod.spec.setHostnameAsFQDN)
    throw noSandbox(
      `failed to construct FQDN from pod hostname and cluster domain, FQDN ${hostname} is too long (${HOSTNAME_LENGTH_MAX} characters is the max, ${hostname.length} characters requested)`,
    );
  const warn = (message: string): void => events.record(pod, 'Warning', 'DNSConfigForming', message);
  const config = { ...wanted, dnsConfig: withinLimits(wanted.dnsConfig, warn) };
  if (!runtimeClassName) return { config };
  try {
    const path = `/apis/node.k8s.io/v1/runtimeclasses/${runtimeClassName}`;
    const { handler } = await client.get<KubeObject & { readonly handler: string }>(path);
    return { config, runtimeHandler: handler };
  } catch (error) {
    throw error instanceof StatusError ? noSandbox(error.message) : error;
  }
}

type DnsConfig = PodSandboxConfig['dnsConfig'];

/** Leaves out the name servers and search domains that a resolver has no room for. */
function withinLimits(dns: DnsConfig, warn: (message: string) => void): DnsConfig {
  const servers = dns.servers.slice(0, NAMESERVERS_MAX);
  const searches = dns.searches.slice(0, SEARCHES_MAX);
  while (searches.join(' ').length > SEARCH_LINE_MAX) searches.pop();
  if (servers.length < dns.servers.length)
    warn(
      `Nameserver limits were exceeded, some nameservers have been omitted, the applied nameserver line is: ${servers.join(' ')}`,
    );
  if (searches.length < dns.searches.length)
    warn(
      `Search Line limits were exceeded, some search paths have been omitted, the applied search line is: ${searches.join(' ')}`,
    );
  return { ...dns, servers, searches };
}
