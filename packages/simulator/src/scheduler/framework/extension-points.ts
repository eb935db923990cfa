/** The plugins of a profile (one named scheduler configuration), and the extension points where they run. */
import type { AnyPlugin, Handle } from '../../plugin-api/scheduling/framework.ts';

/** A scheduler plugin and the weight of its score. `builtIn` is false for a custom plugin. */
export interface ProfilePlugin {
  readonly plugin: AnyPlugin;
  readonly weight: number;
  readonly builtIn: boolean;
  /** The Handle that a custom plugin's calls are forwarded to. `isolatedPlugin` replaces its methods. */
  readonly handle?: Handle;
}

/** Each extension point, with the name of its Go interface and the plugin method that implements it. */
export const extensionPoints = [
  ['preFilter', 'PreFilterPlugin', 'preFilter'],
  ['filter', 'FilterPlugin', 'filter'],
  ['postFilter', 'PostFilterPlugin', 'postFilter'],
  ['reserve', 'ReservePlugin', 'reserve'],
  ['preScore', 'PreScorePlugin', 'preScore'],
  ['score', 'ScorePlugin', 'score'],
  ['preBind', 'PreBindPlugin', 'preBind'],
  ['bind', 'BindPlugin', 'bind'],
  ['postBind', 'PostBindPlugin', 'postBind'],
  ['permit', 'PermitPlugin', 'permit'],
  ['preEnqueue', 'PreEnqueuePlugin', 'preEnqueue'],
  ['queueSort', 'QueueSortPlugin', 'less'],
] as const;

/** Maps each secondary method to the extension point whose plugins and order it shares. */
export const companions: Partial<Record<keyof AnyPlugin, keyof AnyPlugin>> = {
  addPod: 'preFilter',
  removePod: 'preFilter',
  normalizeScore: 'score',
  unreserve: 'reserve',
  preBindPreFlight: 'preBind',
};

export type ExtensionPoint = (typeof extensionPoints)[number][0];

/** The names of the plugins at each extension point, in the order in which they run. */
export type PluginOrder = ReadonlyMap<ExtensionPoint, readonly string[]>;
