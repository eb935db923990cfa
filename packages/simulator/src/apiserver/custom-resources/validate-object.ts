/** Validates custom resources. Source: k8s.io/apiextensions-apiserver/pkg/registry/customresource. */

import { goJson, goText, goType } from '../../api/encoding/go-values.ts';
import type { CustomResourceDefinitionVersion } from '../../api/generated/apiextensions-v1.ts';
import { type DeepReadonly, isJsonObject, type KubeObject, type ObjectMeta } from '../../api/object.ts';
import type { ReasonCause } from '../../api/status.ts';
import { ErrorList } from '../../api/validation/field-errors.ts';
import { label1035Errors, pathSegmentErrors, qualifiedNameErrors } from '../../api/validation/names.ts';
import type { Validation } from '../resource.ts';
import { validateMetadata } from '../validation/metadata.ts';
import { valuesAt } from './field-path.ts';
import { validateRules } from './rules.ts';
import { asResource, childrenOf, isEmbedded, itemKey, type Json, propertyOf, type Schema } from './schema.ts';
import { validateValue } from './validate-value.ts';

type Version = DeepReadonly<CustomResourceDefinitionVersion>;
type Custom = DeepReadonly<KubeObject & { status?: unknown }>;

const REPLICAS_MAX = 2_147_483_647;

export function objectValidation(schema: Schema, version: Version): Validation {
  const { specReplicasPath, statusReplicasPath } = version.subresources?.scale ?? {};
  function validate(object: Custom, old?: Custom): readonly ReasonCause[] {
    const errors = new ErrorList();
    if (!old) validateMetadata(object.metadata, undefined, errors, true);
    validateValue(object, schema, '', errors, old);
    for (const path of [specReplicasPath, statusReplicasPath]) validateReplicas(object, path, errors);
    for (const child of childrenOf(object, schema, ''))
      validateEmbedded(child.value, child.schema, child.path, errors);
    return validateListsAndRules(object, old, schema, errors);
  }
  return { validate, validateUpdate: validate, warnings: finalizerWarnings };
}

export function statusValidation(schema: Schema, version: Version): Validation {
  return {
    validateUpdate(object: Custom, old: Custom) {
      const statusErrors = new ErrorList();
      if (object.status !== undefined)
        validateValue(object.status, propertyOf(schema, 'status') ?? {}, '', statusErrors, old.status);
      const errors = new ErrorList();
      errors.causes.push(...causesBelow('status', statusErrors));
      validateReplicas(object, version.subresources?.scale?.statusReplicasPath, errors);
      return validateListsAndRules(object, old, schema, errors);
    },
  };
}

/** Prefixes each error's field with `path`, for a part that was validated separately. */
export const causesBelow = (path: string, { causes }: ErrorList): ReasonCause[] =>
  causes.map(({ field, ...cause }) => ({
    ...cause,
    field: field && field !== '<nil>' ? `${path}.${field}` : path,
  }));

const hasRules = (part: unknown): boolean =>
  isJsonObject(part) && ('x-kubernetes-validations' in part || Object.values(part).some(hasRules));

/**
 * Checks that lists of the types `set` and `map` have no duplicates.
 * Source: k8s.io/apiextensions-apiserver/pkg/apiserver/schema/listtype.
 */
function validateListTypes(value: unknown, schema: Schema, path: string, errors: ErrorList): void {
  const type = schema['x-kubernetes-list-type'];
  if (Array.isArray(value) && (type === 'map' || type === 'set')) {
    const counts = new Map<string, number>();
    value.forEach((item, i) => {
      const id = type === 'map' ? itemKey(item, schema) : goJson(item, '', true);
      counts.set(id, (counts.get(id) ?? 0) + 1);
      if (counts.get(id) === 2) errors.duplicate(`${path}[${i}]`, JSON.parse(id));
    });
  }
  for (const child of childrenOf(value, schema, path))
    validateListTypes(child.value, child.schema, child.path, errors);
}

function validateListsAndRules(object: Custom, old: Custom | undefined, schema: Schema, errors: ErrorList) {
  const before = new ErrorList();
  validateListTypes(old, schema, '', before);
  if (before.causes.length === 0) validateListTypes(object, schema, '', errors);
  if (!hasRules(schema)) return errors.causes;
  // Skip the CEL rules after these errors, because the rules rely on the schema's types and limits.
  const blocking = /(NotSupported|Required|TooLong|TooMany|TypeInvalid)$/;
  if (errors.causes.some(({ reason = '' }) => blocking.test(reason))) {
    const why =
      'some validation rules were not checked because the object was invalid; correct the existing errors to complete validation';
    errors.invalid('<nil>', null, why);
  } else validateRules(object, old, asResource(schema), '', errors);
  return errors.causes;
}

function validateReplicas(object: Custom, path: string | undefined, errors: ErrorList): void {
  if (!path) return;
  const count = valuesAt(object, path)[0] ?? 0;
  const notInteger = `${path} accessor error: ${goText(count)} is of the type ${goType(count)}, expected int64`;
  if (typeof count !== 'number' || !Number.isInteger(count)) errors.invalid(path, 0, notInteger);
  else if (count < 0) errors.invalid(path, count, 'should be a non-negative integer');
  else if (count > REPLICAS_MAX)
    errors.invalid(path, count, `should be less than or equal to ${REPLICAS_MAX}`);
}

/**
 * Validates the apiVersion, kind and metadata of embedded resources.
 * Source: pkg/apiserver/schema/objectmeta/validation.go.
 */
function validateEmbedded(value: unknown, schema: Schema, path: string, errors: ErrorList): void {
  if (isEmbedded(schema) && isJsonObject(value))
    errors.causes.push(...causesBelow(path, resourceErrors(value)));
  for (const child of childrenOf(value, schema, path))
    validateEmbedded(child.value, child.schema, child.path, errors);
}

function resourceErrors({ apiVersion, kind, metadata }: Json): ErrorList {
  const errors = new ErrorList();
  for (const [field, text] of Object.entries({ apiVersion, kind })) {
    if (text === undefined) errors.required(field);
    else if (typeof text !== 'string') errors.invalid(field, text, 'must be a string');
    else if (text === '') errors.invalid(field, text, 'must not be empty');
  }
  const wrong = typeof kind === 'string' && kind ? label1035Errors(kind.toLowerCase()).join(',') : '';
  if (wrong) errors.invalid('kind', kind, `may have mixed case, but should otherwise match: ${wrong}`);
  if (isJsonObject(metadata)) {
    const named = { ...(metadata as ObjectMeta), name: String(metadata['name'] || 'any') };
    validateMetadata(named, pathSegmentErrors, errors, true);
  }
  return errors;
}

function finalizerWarnings({ metadata }: Custom, old?: Custom): string[] {
  const known = ['orphan', 'foregroundDeletion', 'kubernetes', ...(old?.metadata.finalizers ?? [])];
  return [...new Set(metadata.finalizers)]
    .filter((name) => !known.includes(name) && !name.includes('/') && qualifiedNameErrors(name).length === 0)
    .sort()
    .map(
      (name) =>
        `metadata.finalizers: "${name}": prefer a domain-qualified finalizer name ${name.includes('.') ? 'including a path (/) ' : ''}to avoid accidental conflicts with other finalizer writers`,
    );
}
