/**
 * Fills in the defaults of a KubeSchedulerConfiguration. A profile's plugins are merged with the default
 * plugins. A default plugin keeps its position unless it's disabled, and new plugins go at the end.
 * Source: pkg/scheduler/apis/config/v1, defaults.go and default_plugins.go, 1.36.4.
 */

import { durationNanos, printDuration } from './duration.ts';
import { argsStructOf, defaultArgs } from './plugin-args.ts';
import { defaultReferences, enabledNames } from './plugin-sets.ts';
import {
  type CompleteConfiguration,
  type CompleteProfile,
  type PluginReference,
  type PluginSet,
  pluginSets,
  type SchedulerConfiguration,
  type SchedulerProfile,
} from './scheduler-configuration.ts';
import type { Json } from './schema.ts';

export function defaultConfiguration(input: SchedulerConfiguration): CompleteConfiguration {
  const { extenders } = input;
  const enableProfiling = input.enableProfiling ?? true;
  const profiles = input.profiles?.length ? input.profiles : [{}];
  return {
    apiVersion: 'kubescheduler.config.k8s.io/v1',
    kind: 'KubeSchedulerConfiguration',
    parallelism: input.parallelism ?? 16,
    leaderElection: leaderElection(input.leaderElection ?? {}),
    clientConnection: clientConnection(input.clientConnection ?? {}),
    enableProfiling,
    enableContentionProfiling: input.enableContentionProfiling ?? enableProfiling,
    percentageOfNodesToScore: input.percentageOfNodesToScore ?? 0,
    podInitialBackoffSeconds: input.podInitialBackoffSeconds ?? 1,
    podMaxBackoffSeconds: input.podMaxBackoffSeconds ?? 10,
    profiles: profiles.map((profile) =>
      defaultProfile(profile, profiles.length === 1 ? 'default-scheduler' : ''),
    ),
    ...(extenders?.length && { extenders }),
    ...(input.delayCacheUntilActive && { delayCacheUntilActive: true }),
  };
}

function leaderElection(input: Json): Json {
  const duration = (name: string, otherwise: string): string => {
    const nanos = durationNanos(String(input[name] ?? '0'));
    return nanos === 0 ? otherwise : printDuration(nanos);
  };
  return {
    leaderElect: input.leaderElect ?? true,
    leaseDuration: duration('leaseDuration', '15s'),
    renewDeadline: duration('renewDeadline', '10s'),
    retryPeriod: duration('retryPeriod', '2s'),
    resourceLock: input.resourceLock || 'leases',
    resourceName: input.resourceName || 'kube-scheduler',
    resourceNamespace: input.resourceNamespace || 'kube-system',
  };
}

const clientConnection = (input: Json): Json => ({
  kubeconfig: input.kubeconfig ?? '',
  acceptContentTypes: input.acceptContentTypes ?? '',
  contentType: input.contentType || 'application/vnd.kubernetes.protobuf',
  qps: input.qps || 50,
  burst: input.burst || 100,
});

/** Fills in a profile's defaults. `defaultName` is empty if there are several profiles. */
function defaultProfile(input: SchedulerProfile, defaultName: string): CompleteProfile {
  const { schedulerName, percentageOfNodesToScore } = input;
  const sets = pluginSets.map((point) => {
    const defaults = point === 'multiPoint' ? defaultReferences() : [];
    return [point, mergeSet(defaults, input.plugins?.[point] ?? {})];
  });
  const plugins: CompleteProfile['plugins'] = Object.fromEntries(sets);
  const configured = (input.pluginConfig ?? []).map(({ name, args }) => ({
    name,
    args: argsStructOf(name) ? defaultArgs(name, args ?? {}) : (args ?? {}),
  }));
  const named = new Set(configured.map(({ name }) => name));
  const others = [...enabledNames(plugins)].filter((name) => !named.has(name) && argsStructOf(name)).sort();
  return {
    schedulerName: schedulerName ?? defaultName,
    ...(percentageOfNodesToScore !== undefined && { percentageOfNodesToScore }),
    plugins,
    pluginConfig: [...configured, ...others.map((name) => ({ name, args: defaultArgs(name, {}) }))],
  };
}

function mergeSet(defaults: readonly PluginReference[], input: PluginSet): PluginSet {
  const weighted = (input.enabled ?? []).map(({ name, weight = 0 }) => ({ name, weight }));
  const disabled = (input.disabled ?? []).map(({ name }) => ({ name, weight: 0 }));
  const disabledNames = new Set(disabled.map(({ name }) => name));
  const replaced = new Set<PluginReference>();
  const remainingDefaults = disabledNames.has('*')
    ? []
    : defaults.filter(({ name }) => !disabledNames.has(name));
  const enabled = remainingDefaults.map((plugin) => {
    // If a name is listed twice, the last entry wins. Creating the profile reports the duplicate later.
    const override = weighted.findLast(({ name }) => name === plugin.name);
    if (override) replaced.add(override);
    return override ?? plugin;
  });
  enabled.push(...weighted.filter((plugin) => !replaced.has(plugin)));
  return { ...(enabled.length > 0 && { enabled }), ...(disabled.length > 0 && { disabled }) };
}
