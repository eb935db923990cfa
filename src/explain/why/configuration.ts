/** Reads a KubeSchedulerConfiguration, without custom plugins and extenders, which can't be simulated. */

import { loadConfiguration } from '@one-pod/simulator/internal/scheduler/configuration/configuration.ts';
import type {
  CompleteConfiguration,
  CompleteProfile,
} from '@one-pod/simulator/internal/scheduler/configuration/scheduler-configuration.ts';
import { Extenders } from '@one-pod/simulator/internal/scheduler/extenders/extenders.ts';
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';

export interface ParsedSchedulerConfiguration {
  readonly profiles: readonly CompleteProfile[];
  /** Plugins that aren't part of Kubernetes. They're left out of the profiles. */
  readonly unknownPlugins: readonly string[];
  /**
   * Whether the configuration has extenders. They're never called, and their addresses and keys are
   * discarded.
   */
  readonly hasExtenders: boolean;
}

export const defaultProfile = (): CompleteProfile => loadConfiguration().profiles[0] as CompleteProfile;

export function readConfiguration(value: object): ParsedSchedulerConfiguration {
  const { profiles, extenders = [] } = load(value);
  const builtIn = new Set(defaultProfile().plugins.multiPoint.enabled?.map(({ name }) => name));
  const unknown = new Set<string>();
  const isBuiltIn = ({ name }: { readonly name: string }): boolean => {
    if (!builtIn.has(name)) unknown.add(name);
    return builtIn.has(name);
  };
  const only = (name: string) => ({ enabled: [{ name }], disabled: [{ name: '*' }] });
  const runnable = profiles.map((profile) => ({
    ...profile,
    pluginConfig: profile.pluginConfig.filter(({ name }) => builtIn.has(name)),
    plugins: {
      ...profile.plugins,
      ...Object.fromEntries(
        Object.entries(profile.plugins).map(([point, set]) => [
          point,
          { ...set, enabled: set.enabled?.filter(isBuiltIn) ?? [] },
        ]),
      ),
      // Use fixed plugins at the points that don't affect where a Pod fits. One Score plugin is needed, or
      // the search would stop at the first feasible node.
      queueSort: only('PrioritySort'),
      score: only('ImageLocality'),
      bind: only('DefaultBinder'),
    },
  }));
  return { profiles: runnable, unknownPlugins: [...unknown], hasExtenders: extenders.length > 0 };
}

function load(value: object): CompleteConfiguration {
  try {
    const configuration = loadConfiguration(value);
    return configuration.extenders
      ? new Extenders(configuration.extenders).adapt(configuration)
      : configuration;
  } catch (error) {
    throw new InputError(`kube-scheduler wouldn't accept this configuration: ${(error as Error).message}`);
  }
}
