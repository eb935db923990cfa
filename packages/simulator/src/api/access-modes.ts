/** The access modes of PersistentVolumes and their claims. Source: pkg/apis/core/helper/helpers.go. */

export const shortModes: Readonly<Record<string, string>> = {
  ReadWriteOnce: 'RWO',
  ReadOnlyMany: 'ROX',
  ReadWriteMany: 'RWX',
  ReadWriteOncePod: 'RWOP',
};

/** Abbreviates access modes in a fixed order, such as `RWO,RWX`. */
export const formatAccessModes = (modes: readonly string[] = []): string =>
  Object.keys(shortModes)
    .filter((mode) => modes.includes(mode))
    .map((mode) => shortModes[mode])
    .join(',');
