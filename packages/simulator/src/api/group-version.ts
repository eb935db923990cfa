/** Formats a group and version as in `apiVersion`: `v1`, `apps/v1`. */
export const groupVersion = ({ group, version }: { group: string; version: string }): string =>
  group ? `${group}/${version}` : version;
