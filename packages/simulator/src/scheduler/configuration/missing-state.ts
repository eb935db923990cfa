/**
 * What a built-in plugin does if a profile turns off its PreFilter or PreScore, but keeps the rest of the plugin. Most
 * then fail for every Pod, because the cycle's state lacks their data. Source: pkg/scheduler/framework/plugins, 1.36.4.
 */
import type { AnyPlugin } from '../../plugin-api/scheduling/framework.ts';
import { Status } from '../../plugin-api/scheduling/status.ts';
import type { PluginOrder } from '../framework/extension-points.ts';

/** Method overrides, by plugin name. Plugins that aren't listed are unaffected. */
type Replacements = Readonly<Record<string, (plugin: AnyPlugin) => Partial<AnyPlugin>>>;

const fails = (message: string) => (): Status => Status.error(message);
const notFound = fails('not found');
const missingState = (start: string): (() => Status) => fails(`${start} from cycleState: not found`);
const untilBinding = { filter: notFound, reserve: notFound, preBindPreFlight: notFound };

const withoutPreFilter: Replacements = {
  NodePorts: () => ({ filter: missingState('reading "PreFilterNodePorts"') }),
  VolumeRestrictions: () => ({ filter: fails('cannot read "PreFilterVolumeRestrictions" from cycleState') }),
  VolumeBinding: () => untilBinding,
  VolumeZone: (plugin) => ({
    filter(pod, node, state) {
      const prepared = plugin.preFilter?.(pod, [node], state);
      return prepared instanceof Status && prepared.code !== 'Skip'
        ? prepared
        : plugin.filter?.(pod, node, state);
    },
  }),
  PodTopologySpread: () => ({ filter: missingState('reading "PreFilterPodTopologySpread"') }),
  InterPodAffinity: () => ({ filter: missingState('error reading "PreFilterInterPodAffinity"') }),
  DynamicResources: () => ({ ...untilBinding, score: notFound }),
  NodeDeclaredFeatures: () => ({
    filter: fails('error reading "PreFilterNodeDeclaredFeatures" from cycle-state: not found'),
  }),
};

const withoutPreScore: Replacements = {
  TaintToleration: () => ({ score: missingState('failed to read "PreScoreTaintToleration"') }),
  PodTopologySpread: () => ({ score: missingState('error reading "PreScorePodTopologySpread"') }),
  InterPodAffinity: () => ({ score: missingState('failed to read "PreScoreInterPodAffinity"') }),
  NodeResourcesBalancedAllocation: (plugin) => ({
    score(pod, node, state) {
      const isSkipped = plugin.preScore?.(pod, [node], state) instanceof Status;
      return isSkipped ? 0 : (plugin.score?.(pod, node, state) ?? 0);
    },
  }),
};

/** Returns a built-in plugin as it behaves in a profile with these extension points. */
export const asConfigured = (plugin: AnyPlugin, order: PluginOrder): AnyPlugin => ({
  ...plugin,
  ...(!order.get('preFilter')?.includes(plugin.name) && withoutPreFilter[plugin.name]?.(plugin)),
  ...(!order.get('preScore')?.includes(plugin.name) && withoutPreScore[plugin.name]?.(plugin)),
});
