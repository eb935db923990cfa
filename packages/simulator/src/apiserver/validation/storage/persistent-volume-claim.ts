/** Validates a PersistentVolumeClaim. Source: pkg/apis/core/validation `ValidatePersistentVolumeClaim`, `…Update`. */

import type {
  PersistentVolumeClaim,
  PersistentVolumeClaimSpec,
  PersistentVolumeClaimTemplate,
  TypedObjectReference,
} from '../../../api/generated/core-v1.ts';
import { type DeepReadonly, deepCopy, type ObjectMeta } from '../../../api/object.ts';
import { compareQuantities } from '../../../api/quantities.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsLabelErrors, dnsSubdomainErrors } from '../../../api/validation/names.ts';
import type { Check, Validate, ValidateUpdate, Warnings } from '../checks.ts';
import { validateAnnotations, validateLabels, validateMetadata } from '../metadata.ts';
import { validateSelector } from '../pods/affinity.ts';
import { warnOfFraction } from '../pods/rare-warnings.ts';
import { structDiff } from '../struct-diff.ts';
import { validateAccessModes, validateClassAndMode, validateSize } from './volume-claims.ts';

const CLASS_ANNOTATION = 'volume.beta.kubernetes.io/storage-class';

export const validate: Validate<PersistentVolumeClaim> = ({ metadata, spec }) => {
  const errors = validateMetadata(metadata);
  validateClaimSpec(spec ?? {}, 'spec', errors);
  return errors.causes;
};

export const validateUpdate: ValidateUpdate<PersistentVolumeClaim> = (claim, old) => {
  const errors = new ErrorList();
  errors.causes.push(...validate(claim));
  const { spec = {}, status } = claim;
  const before = old.spec ?? {};
  const [now, then] = [
    deepCopy<PersistentVolumeClaimSpec>(spec),
    deepCopy<PersistentVolumeClaimSpec>(before),
  ];
  // A claim's volume and class can be set if they're empty, but can't be changed.
  if (!before.volumeName) assign(then, 'volumeName', now.volumeName);
  const [classNow, classThen] = [claim, old].map(({ metadata }) => metadata.annotations?.[CLASS_ANNOTATION]);
  const movesFromAnnotation =
    classThen !== undefined &&
    before.storageClassName === undefined &&
    spec.storageClassName === classThen &&
    (classNow === undefined || classNow === classThen);
  if (movesFromAnnotation) delete now.storageClassName;
  else {
    if ((classNow ?? '') !== (classThen ?? ''))
      errors.invalid(`metadata.annotations.${CLASS_ANNOTATION}`, classNow ?? '', 'field is immutable');
    const isNew = before.storageClassName === undefined && spec.storageClassName !== undefined;
    if (isNew && (classThen === undefined || classThen === spec.storageClassName))
      delete now.storageClassName;
  }
  if (status?.phase === 'Bound') {
    // A bound claim may change its size and its attributes class.
    const storage = before.resources?.requests?.storage;
    if (now.resources?.requests && storage !== undefined) now.resources.requests.storage = storage;
    assign(now, 'volumeAttributesClassName', then.volumeAttributesClassName);
  }
  if (!semanticEqual(now, then)) {
    const why =
      'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
    errors.forbidden('spec', `${why}\n${structDiff('PersistentVolumeClaimSpec', then, now)}`);
  }
  validateShrinking(claim, old, errors);
  errors.immutable('volumeMode', spec.volumeMode, before.volumeMode);
  validateAttributesClass(spec.volumeAttributesClassName, old, errors);
  return errors.causes;
};

function assign<K extends keyof PersistentVolumeClaimSpec>(
  spec: PersistentVolumeClaimSpec,
  key: K,
  value: PersistentVolumeClaimSpec[K] | undefined,
): void {
  if (value === undefined) delete spec[key];
  else spec[key] = value;
}

/**
 * Checks that a lowered storage request stays above the current capacity. Lowering is allowed so that a claim
 * can recover from a failed expansion.
 */
function validateShrinking(
  { spec }: DeepReadonly<PersistentVolumeClaim>,
  old: DeepReadonly<PersistentVolumeClaim>,
  errors: ErrorList,
): void {
  const [size = '0', before = '0'] = [spec, old.spec].map((each) => each?.resources?.requests?.storage);
  if (compareQuantities(size, before) >= 0) return;
  if (compareQuantities(size, old.status?.capacity?.storage ?? '0') <= 0)
    errors.forbidden('spec.resources.requests.storage', 'field can not be less than status.capacity');
}

function validateAttributesClass(
  name: string | undefined,
  { spec, status }: DeepReadonly<PersistentVolumeClaim>,
  errors: ErrorList,
): void {
  if (name === spec?.volumeAttributesClassName || status?.currentVolumeAttributesClassName === undefined)
    return;
  const refuse = (what: string): void =>
    errors.forbidden(
      'spec.volumeAttributesClassName',
      `update to ${what} is forbidden when status.currentVolumeAttributesClassName is not nil`,
    );
  if (name === undefined) refuse('nil');
  else if (name === '') refuse('empty string');
}

/** Validates a claim's spec. Source: `ValidatePersistentVolumeClaimSpec`. */
export const validateClaimSpec: Check<PersistentVolumeClaimSpec> = (spec, field, errors) => {
  const { dataSource, dataSourceRef, volumeAttributesClassName: attributesClass } = spec;
  const before = errors.causes.length;
  validateAccessModes(spec, field, 'at least 1 access mode is required', errors);
  // Keep the real server's order of errors: it checks the selector between the two checks of the access modes.
  const modeErrors = errors.causes.splice(before);
  if ((spec.accessModes ?? []).length === 0) errors.causes.push(...modeErrors.splice(0, 1));
  validateSelector(spec.selector, `${field}.selector`, errors);
  errors.causes.push(...modeErrors);
  const size = spec.resources?.requests?.storage;
  if (size === undefined) errors.required(`${field}.resources[storage]`);
  else validateSize(`${field}.resources[storage]`, size, errors);
  validateClassAndMode(spec, field, errors);
  if (dataSource) validateDataSource(dataSource, `${field}.dataSource`, errors);
  if (dataSourceRef) validateDataSource(dataSourceRef, `${field}.dataSourceRef`, errors);
  if (dataSource && dataSourceRef) {
    const { apiGroup, kind, name } = dataSourceRef;
    if (dataSourceRef.namespace) {
      const why = 'may not be specified when dataSourceRef.namespace is specified';
      errors.invalid(field, `${field}.dataSource`, why);
    } else if (
      (apiGroup ?? null) !== (dataSource.apiGroup ?? null) ||
      kind !== dataSource.kind ||
      name !== dataSource.name
    )
      errors.invalid(field, {}, 'must match dataSourceRef');
  }
  if (attributesClass)
    errors.allInvalid(
      `${field}.volumeAttributesClassName`,
      attributesClass,
      dnsSubdomainErrors(attributesClass),
    );
};

function validateDataSource(
  { name, kind = '', apiGroup = '', namespace }: DeepReadonly<TypedObjectReference>,
  field: string,
  errors: ErrorList,
): void {
  if (!name) errors.required(`${field}.name`);
  if (!kind) errors.required(`${field}.kind`);
  if (apiGroup) errors.allInvalid(`${field}.apiGroup`, apiGroup, dnsSubdomainErrors(apiGroup));
  else if (kind !== 'PersistentVolumeClaim') {
    const why = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
    errors.invalid(field, kind, why);
  }
  if (namespace) errors.allInvalid(`${field}.namespace`, namespace, dnsLabelErrors(namespace));
}

/** Validates the claim template of an ephemeral volume. Source: `ValidatePersistentVolumeClaimTemplate`. */
export function validateClaimTemplate(
  { metadata = {}, spec }: DeepReadonly<PersistentVolumeClaimTemplate>,
  field: string,
  errors: ErrorList,
): void {
  validateAnnotations(metadata.annotations, errors, `${field}.metadata.annotations`);
  validateLabels(`${field}.metadata.labels`, metadata.labels, errors);
  for (const [key, value] of Object.entries(metadata))
    if (key !== 'annotations' && key !== 'labels' && value !== null)
      errors.forbidden(`${field}.metadata.${key}`, 'cannot be set');
  validateClaimSpec(spec ?? {}, `${field}.spec`, errors);
}

export const classAnnotationWarnings = ({ annotations }: DeepReadonly<ObjectMeta>): string[] =>
  annotations?.[CLASS_ANNOTATION] === undefined
    ? []
    : [
        `metadata.annotations[${CLASS_ANNOTATION}]: deprecated since v1.8; use "storageClassName" attribute instead`,
      ];

export const warnings: Warnings<PersistentVolumeClaim> = ({ metadata, spec }) => {
  const messages = classAnnotationWarnings(metadata);
  for (const part of ['requests', 'limits'] as const)
    warnOfFraction(spec?.resources?.[part], 'storage', `spec.resources.${part}`, (text) =>
      messages.push(text),
    );
  return messages;
};
