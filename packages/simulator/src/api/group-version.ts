/** Formats a group and version as in `apiVersion`: `v1`, `apps/v1`. */
export const groupVersion = ({ group, version }: { group: string; version: string }): string =>
  group ? `${group}/${version}` : version;

/** The path of an API version, without a leading slash: `api/v1`, `apis/apps/v1`. */
export const apiPathOf = (apiVersion: string): string =>
  `${apiVersion.includes('/') ? 'apis' : 'api'}/${apiVersion}`;

/** Guesses the plural of a kind's name. Source: k8s.io/apimachinery/pkg/api/meta/restmapper.go `UnsafeGuessKindToResource`. */
export function pluralOf(singular: string): string {
  if (singular === 'endpoints') return singular;
  if (singular.endsWith('s')) return `${singular}es`;
  return singular.endsWith('y') ? `${singular.slice(0, -1)}ies` : `${singular}s`;
}

export interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}
