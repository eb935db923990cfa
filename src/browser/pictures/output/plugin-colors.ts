/**
 * Assigns each Score plugin a color for all charts. The reader's stand out, and most built-in ones are gray.
 */
const colors: ReadonlyMap<string, string> = new Map([
  ['TaintToleration', 'strong'],
  ['NodeResourcesFit', 'light'],
  ['NodeAffinity', 'gray-1'],
  ['ImageLocality', 'gray-1'],
  ['PodTopologySpread', 'gray-2'],
  ['NodeResourcesBalancedAllocation', 'gray-2'],
  ['InterPodAffinity', 'gray-3'],
  ['VolumeBinding', 'gray-3'],
  ['DynamicResources', 'gray-3'],
]);

/** The class of a plugin's color in output.css. */
export const colorOf = ({
  name,
  isReaders,
}: {
  readonly name: string;
  readonly isReaders: boolean;
}): string => (isReaders ? 'own' : (colors.get(name) ?? 'gray-3'));
