/**
 * Builds the configuration for a kube-scheduler that calls the extender, and lists the extender's
 * limitations.
 */
import { base64 } from '@one-pod/simulator/api/encoding/base64.ts';
import type { SchedulerConfiguration } from '@one-pod/simulator/internal/scheduler/configuration/scheduler-configuration.ts';
import type { PluginSettings } from './plugins.ts';

export const PORT = 8888;

/** How long kube-scheduler waits for the extender's response. This is its default `httpTimeout`. */
export const TIMEOUT_SECONDS = 5;

export interface Endpoint {
  readonly url: string;
  /** The CA certificate as PEM, if the extender uses TLS. */
  readonly ca?: string | undefined;
  /** Whether the extender watches the cluster. If so, the scheduler only has to send node names. */
  readonly watches: boolean;
}

/**
 * Builds the configuration for a second scheduler, which only places Pods with this `schedulerName`. Omit
 * `kubeconfig` if the scheduler runs in a Pod.
 */
export function buildSchedulerConfiguration(
  { filters, weight, replaces, kept = {} }: PluginSettings,
  schedulerName: string,
  { url, ca, watches }: Endpoint,
  kubeconfig?: string,
): object {
  const { profiles: [profile = {}] = [], percentageOfNodesToScore } = filters ? searchAllNodes(kept) : kept;
  const { multiPoint } = profile.plugins ?? {};
  const disabled = [...(multiPoint?.disabled ?? []), ...replaces.map((name) => ({ name }))];
  const plugins = {
    ...profile.plugins,
    ...(disabled.length > 0 && { multiPoint: { ...multiPoint, disabled } }),
  };
  return {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    ...(kubeconfig && { clientConnection: { kubeconfig } }),
    leaderElection: { leaderElect: false },
    ...(percentageOfNodesToScore !== undefined && { percentageOfNodesToScore }),
    profiles: [{ ...profile, schedulerName, ...(Object.keys(plugins).length > 0 && { plugins }) }],
    extenders: [
      {
        urlPrefix: url,
        // Plugins that only score need these too. Otherwise, the scheduler would ignore a failing extender.
        filterVerb: 'filter',
        preemptVerb: 'preempt',
        ...(weight > 0 && { prioritizeVerb: 'prioritize', weight }),
        nodeCacheCapable: watches,
        httpTimeout: `${TIMEOUT_SECONDS}s`,
        ...(ca && { enableHTTPS: true, tlsConfig: { caData: base64(ca) } }),
      },
    ],
  };
}

/**
 * Makes the first profile try every node, both to place a Pod and to preempt others. In a large cluster, the
 * scheduler would stop once enough nodes pass its own filters, and the extender might reject all of those.
 */
function searchAllNodes({ profiles: [first = {}] = [] }: SchedulerConfiguration): SchedulerConfiguration {
  const { percentageOfNodesToScore: _, pluginConfig = [], ...profile } = first;
  const preemption = { name: 'DefaultPreemption', args: { minCandidateNodesPercentage: 100 } };
  const others = pluginConfig.filter(({ name }) => name !== preemption.name);
  return { percentageOfNodesToScore: 100, profiles: [{ ...profile, pluginConfig: [...others, preemption] }] };
}

/** Lists the ways in which the plugins behave differently in an extender than in the book. */
export function describeLimitations({ weight, configured }: PluginSettings): string[] {
  return [
    weight > 0 &&
      "Scores of 0 to 100 are rounded to an extender's 0 to 10, so small differences get lost: 85 and 94 both become 9.",
    configured &&
      "From the program's scheduler configuration, only the settings for your own plugins are used.",
  ].filter((limitation) => limitation !== false);
}
