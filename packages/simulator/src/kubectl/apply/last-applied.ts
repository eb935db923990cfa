/**
 * Reads and writes the last-applied annotation, in which `kubectl apply` saves the manifest for the next
 * apply to compare with.
 * Source: k8s.io/kubectl/pkg/util/apply.go, `CreateApplyAnnotation`.
 */

import { goJson } from '../../api/encoding/go-values.ts';
import type { KubeObject } from '../../api/object.ts';
import { withSortedKeys } from '../../api/sorted-keys.ts';
import type { Json } from '../cmd/records.ts';
import { parseJsonOrThrow } from '../resource/json-input.ts';

export const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';

/** Adds a copy of the object to its last-applied annotation. The copy leaves out that annotation. */
export function withLastApplied(object: KubeObject): KubeObject {
  const { [LAST_APPLIED]: _, ...otherAnnotations } = object.metadata.annotations ?? {};
  // A null annotation, such as `key:` in YAML, becomes an empty string.
  const annotations = Object.fromEntries(
    Object.entries(otherAnnotations).map(([key, text]) => [key, text ?? '']),
  );
  const bare = withSortedKeys({ ...object, metadata: { ...object.metadata, annotations } });
  annotations[LAST_APPLIED] = `${goJson(bare, '', true)}\n`;
  return withSortedKeys({ ...object, metadata: { ...object.metadata, annotations } }) as KubeObject;
}

/** The object that was applied last, or undefined if none was. */
export function lastApplied({ metadata }: KubeObject): KubeObject | undefined {
  const text = metadata.annotations?.[LAST_APPLIED];
  return text === undefined ? undefined : (parseJsonOrThrow(text) as KubeObject);
}

/** Adds the last-applied annotation like `withLastApplied`, but keeps the field order instead of sorting. */
export function typedWithLastApplied(object: Json): Json {
  const { kind, apiVersion, metadata, ...rest } = object as Json & KubeObject;
  const annotations = { ...metadata.annotations, [LAST_APPLIED]: `${goJson(object, '', false)}\n` };
  return { kind, apiVersion, metadata: { ...metadata, annotations: withSortedKeys(annotations) }, ...rest };
}
