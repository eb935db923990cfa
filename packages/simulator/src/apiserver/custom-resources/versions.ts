/**
 * Converts custom resources between their stored version and a request's version.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/customresource_handler.go.
 */

import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, deepCopy, type KubeObject } from '../../api/object.ts';
import { applySchemaDefaults, prune } from './prune.ts';
import type { Schema } from './schema.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;
type Custom = DeepReadonly<KubeObject>;

export const storageVersion = ({ spec }: Definition): string =>
  `${spec?.group}/${spec?.versions.find(({ storage }) => storage)?.name}`;

export const hasWebhook = ({ spec }: Definition): boolean => spec?.conversion?.strategy === 'Webhook';

export const schemaOf = ({ spec }: Definition, apiVersion: string): Schema =>
  spec?.versions.find(({ name }) => `${spec.group}/${name}` === apiVersion)?.schema?.openAPIV3Schema ?? {
    'x-kubernetes-preserve-unknown-fields': true,
  };

/** Returns a copy of the object with only the fields in its version's schema. */
export function prunedCopy(object: Custom, definition: Definition): KubeObject {
  const copy = deepCopy<KubeObject>(object);
  prune(copy, schemaOf(definition, object.apiVersion));
  return copy;
}

/** Prunes and defaults a stored object, because its schema may have changed since it was written. */
export function pruneAndDefault(stored: Custom, definition: Definition): KubeObject {
  const object = prunedCopy(stored, definition);
  applySchemaDefaults(object, schemaOf(definition, object.apiVersion));
  return object;
}

/**
 * Converts an object without a webhook: sets its apiVersion, and drops the fields that this version lacks.
 */
export const convertToVersion = (object: Custom, apiVersion: string, definition: Definition): KubeObject =>
  prunedCopy({ ...object, apiVersion }, definition);
