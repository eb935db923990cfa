/**
 * Sorts API versions by priority: `v2`, `v1`, `v2beta1`, `v1alpha3`, and then names of other forms.
 * Source: apimachinery pkg/version/helpers.go.
 */
export const sortByVersionPriority = <T extends { readonly name: string }>(versions: readonly T[]): T[] =>
  [...versions].sort((a, b) => compareVersions(b.name, a.name));

/** Returns a positive number if version `a` has a higher priority than `b`. */
function compareVersions(a: string, b: string): number {
  const [one, other] = [rankOf(a), rankOf(b)];
  if (!one || !other) return one ? 1 : other ? -1 : a < b ? 1 : -1;
  const difference = one.findIndex((number, i) => number !== other[i]);
  return difference < 0 ? 0 : (one[difference] as number) - (other[difference] as number);
}

const stages = ['alpha', 'beta', ''];

function rankOf(version: string): readonly number[] | undefined {
  const [, major, stage = '', minor = '0'] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? [];
  return major === undefined ? undefined : [stages.indexOf(stage), Number(major), Number(minor)];
}
