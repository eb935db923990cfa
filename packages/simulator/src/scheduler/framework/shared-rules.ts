/**
 * Lists the helper functions that default plugins share. If you replace one of these plugins, the others
 * still use the original helper, and `sharedRuleWarnings` says so. A test checks this list against the
 * imports.
 */
const fitAndBalance = ['NodeResourcesBalancedAllocation', 'NodeResourcesFit'];
const limitsAndBinding = ['NodeVolumeLimits', 'VolumeBinding'];

/** Maps each helper function in the plugin API to the default plugins that call it. */
export const sharedRules: Readonly<Record<string, readonly string[]>> = {
  claimNameOf: limitsAndBinding,
  claimOf: [...limitsAndBinding, 'VolumeRestrictions', 'VolumeZone'],
  classOfClaim: ['NodeVolumeLimits', 'VolumeZone'],
  defaultNormalizeScore: ['NodeAffinity', 'TaintToleration'],
  findUntoleratedTaint: ['PodTopologySpread', 'TaintToleration'],
  foreignClaim: limitsAndBinding,
  matchesRequiredNodeAffinity: ['NodeAffinity', 'PodTopologySpread'],
  podRequests: fitAndBalance,
  resourceUse: fitAndBalance,
  tolerates: ['NodeUnschedulable', 'TaintToleration'],
  usesClaim: limitsAndBinding,
};

export const followsSharedRule = (plugin: string): boolean =>
  Object.values(sharedRules).some((plugins) => plugins.includes(plugin));

/** Returns a warning for the user if replacing the `swapped` plugins leaves related plugins unchanged. */
export function sharedRuleWarnings(swapped: readonly string[]): string[] {
  const isSwapped = (plugin: string): boolean => swapped.includes(plugin);
  const sharing = Object.values(sharedRules).filter((plugins) => plugins.some(isSwapped));
  const others = [...new Set(sharing.flat())].filter((plugin) => !isSwapped(plugin));
  return others.length > 0
    ? [`Editing ${swapped.join(' or ')} doesn’t change related plugins (${others.join(', ')}).`]
    : [];
}
