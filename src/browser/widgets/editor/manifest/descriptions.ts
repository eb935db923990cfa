/** What `kubectl explain` says about a field. The texts are large, so this loads when the first one is wanted. */
import type { GoType } from '../../../../engine/api/go-types/go-types.ts';
import { descriptionsOf } from '../../../../engine/apiserver/open-api/descriptions.ts';
import type { Field } from './documents.ts';

/** The client library doesn't describe a field that's another class, such as `resources`, so that class stands in. */
export function descriptionOf({ apiVersion, struct, name }: Field): string | undefined {
  const group = /^\w+(?=.*\/)/.exec(apiVersion)?.[0] ?? 'core';
  const textsOf = (type?: GoType): Readonly<Record<string, string>> =>
    descriptionsOf(`${group}.${type?.name}`);
  const own = textsOf(struct)[name.replace(/[^a-z\d]/gi, '').toLowerCase()];
  return own ?? (textsOf(struct.fields.get(name)?.type)[''] || undefined);
}
