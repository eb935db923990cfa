/** What `kubectl explain` says about a field. The texts are large, so this loads when the first one is wanted. */
import type { GoType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { descriptionsOf } from '@one-pod/simulator/internal/apiserver/open-api/descriptions.ts';
import type { ManifestField } from './documents.ts';

/**
 * Returns a field's description. Object-typed fields such as `resources` have none in the source data, so
 * they get their type's.
 */
export function descriptionOf({ apiVersion, struct, name }: ManifestField): string | undefined {
  const group = /^\w+(?=.*\/)/.exec(apiVersion)?.[0] ?? 'core';
  const textsOf = (type?: GoType): Readonly<Record<string, string>> =>
    descriptionsOf(`${group}.${type?.name}`);
  const fieldText = textsOf(struct)[name.replace(/[^a-z\d]/gi, '').toLowerCase()];
  return fieldText ?? (textsOf(struct.fields.get(name)?.type)[''] || undefined);
}
