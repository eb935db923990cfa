/** Validates a CustomResourceDefinition. Source: k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/validation. */

import type {
  CustomResourceColumnDefinition,
  CustomResourceDefinition,
  CustomResourceDefinitionNames,
  CustomResourceSubresources,
} from '../../../api/generated/apiextensions-v1.ts';
import type { DeepReadonly } from '../../../api/object.ts';
import { semanticEqual } from '../../../api/semantic-equal.ts';
import type { ReasonCause } from '../../../api/status.ts';
import { ErrorList } from '../../../api/validation/field-errors.ts';
import { dnsSubdomainErrors, label1035Errors } from '../../../api/validation/names.ts';
import { isConditionTrue } from '../../custom-resources/conditions.ts';
import { followPath } from '../../custom-resources/field-path.ts';
import type { Schema } from '../../custom-resources/schema.ts';
import {
  type Check,
  eachItem,
  requireOneOf,
  requireUnique,
  type Validate,
  type ValidateUpdate,
} from '../checks.ts';
import { validateMetadata } from '../metadata.ts';
import { validateSchema } from './custom-schema.ts';
import { validateClientConfig, validateReviewVersions } from './webhook-configuration.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;
type Spec = NonNullable<Definition['spec']>;

const columnTypes = ['boolean', 'date', 'integer', 'number', 'string'];
const columnFormats = ['byte', 'date', 'date-time', 'double', 'float', 'int32', 'int64', 'password'];
const APPROVAL = 'api-approved.kubernetes.io';
const SELECTABLE_FIELDS_MAX = 8;

export const validate: Validate<Definition> = (definition) => {
  const { metadata, spec = emptySpec } = definition;
  const errors = validateMetadata(metadata, (name) => [
    ...dnsSubdomainErrors(name),
    ...(name === `${spec.names.plural}.${spec.group}` ? [] : ['must be spec.names.plural+"."+spec.group']),
  ]);
  validateSpec(spec, errors);
  validateRest(definition, errors);
  return errors.causes;
};

const emptySpec: Spec = { group: '', scope: '', names: { plural: '', kind: '' }, versions: [] };

export const validateUpdate: ValidateUpdate<Definition> = (definition, old) => {
  const errors = new ErrorList();
  const [{ spec = emptySpec }, { spec: oldSpec }] = [definition, old];
  validateSpec(spec, errors);
  if (isConditionTrue(old, 'Established')) {
    errors.immutable('spec.scope', spec.scope, oldSpec?.scope);
    errors.immutable('spec.names.kind', spec.names.kind, oldSpec?.names.kind);
  }
  errors.immutable('spec.group', spec.group, oldSpec?.group);
  errors.immutable('spec.names.plural', spec.names.plural, oldSpec?.names.plural);
  validateRest(definition, errors);
  return errors.causes;
};

export const status = {
  validateUpdate({ status }: Definition): readonly ReasonCause[] {
    const errors = new ErrorList();
    validateNameForms(status?.acceptedNames, 'status.acceptedNames', errors);
    return errors.causes;
  },
};

function validateRest({ metadata, spec = emptySpec, status }: Definition, errors: ErrorList): void {
  const stored = status?.storedVersions ?? [];
  if (stored.length === 0)
    errors.invalid('status.storedVersions', null, 'must have at least one stored version');
  for (const { name, storage } of stored.length > 0 ? (spec.versions ?? []) : [])
    if (storage && !stored.includes(name))
      errors.invalid('status.storedVersions', stored, `must have the storage version ${name}`);
  eachItem(stored, 'status.storedVersions', (name, at) => {
    if (spec.versions?.some((version) => version.name === name)) return;
    const why = `missing from spec.versions; ${name} was previously a storage version, and must remain in spec.versions until a storage migration ensures no data remains persisted in ${name} and removes ${name} from status.storedVersions`;
    errors.invalid(at, name, why);
  });
  if (/(^|\.)(k8s|kubernetes)\.io$/.test(spec.group))
    validateApproval(metadata.annotations?.[APPROVAL], errors);
  if (spec.preserveUnknownFields)
    errors.invalid(
      'spec.preserveUnknownFields',
      true,
      'cannot set to true, set x-kubernetes-preserve-unknown-fields to true in spec.versions[*].schema instead',
    );
}

/** Requires the approval annotation, which API groups under k8s.io and kubernetes.io must have. */
function validateApproval(approval: string | undefined, errors: ErrorList): void {
  const field = `metadata.annotations[${APPROVAL}]`;
  const rule = `protected groups must have approval annotation "${APPROVAL}"`;
  const see = 'see https://github.com/kubernetes/enhancements/pull/1111';
  if (!approval) errors.required(field, `${rule}, ${see}`);
  else if (!/^(unapproved|[a-z][a-z0-9+.-]*:\/\/[^/])/i.test(approval)) {
    const why = `${rule} with either a URL or a reason starting with "unapproved", ${see}`;
    errors.invalid(field, approval, why);
  }
}

function validateSpec(spec: Spec, errors: ErrorList): void {
  const { group, scope, names, conversion } = spec;
  const versions = spec.versions ?? [];
  if (!group) errors.required('spec.group');
  else if (dnsSubdomainErrors(group).length > 0)
    errors.invalid('spec.group', group, dnsSubdomainErrors(group).join(','));
  else if (!group.includes('.'))
    errors.invalid('spec.group', group, 'should be a domain with at least one dot');
  requireOneOf('spec.scope', scope, ['Cluster', 'Namespaced'], errors);
  eachItem(versions, 'spec.versions', ({ schema }, at) => {
    if (!schema?.openAPIV3Schema) errors.required(`${at}.schema.openAPIV3Schema`);
  });
  // If all versions have the same schema (or another of `parts`), check it once and report it under `spec`.
  const [first] = versions;
  const isShared = (part: Part): boolean =>
    versions.every((version) => semanticEqual(version[part], first?.[part]));
  eachItem(versions, 'spec.versions', (version, at) => {
    validateLabel(`${at}.name`, version.name ?? '', errors);
    if (!version.deprecated && version.deprecationWarning !== undefined) {
      const why = 'can only be set for deprecated versions';
      errors.invalid(`${at}.deprecationWarning`, version.deprecationWarning, why);
    }
    for (const part of parts) if (!isShared(part)) validatePart(version, part, `${at}.${part}`, errors);
  });
  const shown = versions.map((version) => toGoVersion(version, isShared));
  if (new Set(versions.map(({ name }) => name)).size < versions.length)
    errors.invalid('spec.versions', shown, 'must contain unique version names');
  if (versions.filter(({ storage }) => storage).length !== 1) {
    const why = 'must have exactly one version marked as storage version';
    errors.invalid('spec.versions', first ? shown : null, why);
  }
  if (first?.name) validateLabel('spec.version', first.name, errors);
  validateNames(names, errors);
  for (const part of parts)
    if (first && isShared(part))
      validatePart(first, part, `spec.${part === 'schema' ? 'validation' : part}`, errors);
  if (conversion) validateConversion(conversion, errors);
}

const parts = ['schema', 'subresources', 'additionalPrinterColumns', 'selectableFields'] as const;
type Part = (typeof parts)[number];
type Version = Spec['versions'][number];

function validatePart(version: Version, part: Part, field: string, errors: ErrorList): void {
  const schema = version.schema?.openAPIV3Schema;
  if (part === 'schema' && schema) validateSchema(schema, `${field}.openAPIV3Schema`, errors);
  if (part === 'subresources') validateScale(version.subresources?.scale, `${field}.scale`, errors);
  if (part === 'selectableFields' && schema)
    validateSelectable(version.selectableFields ?? [], schema, field, errors);
  if (part === 'additionalPrinterColumns')
    eachItem(version.additionalPrinterColumns, field, (column, at) => validateColumn(column, at, errors));
}

/** Formats a version for an error message, which uses the field names of the Go struct. */
const toGoVersion = (version: Version, isShared: (part: Part) => boolean): object => {
  const perVersion = (part: Part): unknown => (isShared(part) ? null : (version[part] ?? null));
  return {
    Name: version.name ?? '',
    Served: version.served ?? false,
    Storage: version.storage ?? false,
    Deprecated: version.deprecated ?? false,
    DeprecationWarning: version.deprecationWarning ?? null,
    Schema: perVersion('schema'),
    Subresources: perVersion('subresources'),
    AdditionalPrinterColumns: perVersion('additionalPrinterColumns'),
    SelectableFields: perVersion('selectableFields'),
  };
};

function validateLabel(field: string, text: string, errors: ErrorList, mixedCase = false): void {
  const why = label1035Errors(mixedCase ? text.toLowerCase() : text).join(',');
  if (why)
    errors.invalid(field, text, mixedCase ? `may have mixed case, but should otherwise match: ${why}` : why);
}

type Names = DeepReadonly<CustomResourceDefinitionNames> | undefined;

function validateNames(names: Names, errors: ErrorList): void {
  for (const name of ['plural', 'singular', 'kind', 'listKind'] as const)
    if (!names?.[name]) errors.required(`spec.names.${name}`);
  validateNameForms(names, 'spec.names', errors);
}

const validateNameForms: Check<Names> = (names, field, errors) => {
  const { plural, singular, kind, listKind, shortNames = [], categories = [] } = names ?? {};
  for (const [name, text] of Object.entries({ plural, singular, kind, listKind }))
    if (text) validateLabel(`${field}.${name}`, text, errors, /kind/i.test(name));
  for (const [i, text] of shortNames.entries()) validateLabel(`${field}.shortNames[${i}]`, text, errors);
  if (kind && kind === listKind)
    errors.invalid(`${field}.listKind`, listKind, 'kind and listKind may not be the same');
  for (const [i, text] of categories.entries()) validateLabel(`${field}.categories[${i}]`, text, errors);
};

function validateConversion({ strategy, webhook }: NonNullable<Spec['conversion']>, errors: ErrorList): void {
  const [clientField, versionsField] = [
    'spec.conversion.webhookClientConfig',
    'spec.conversion.conversionReviewVersions',
  ];
  const [clientConfig, versions] = [webhook?.clientConfig, webhook?.conversionReviewVersions ?? []];
  requireOneOf('spec.conversion.strategy', strategy, ['None', 'Webhook'], errors);
  if (strategy !== 'Webhook') {
    const why = 'should not be set when strategy is not set to Webhook';
    if (clientConfig) errors.forbidden(clientField, why);
    if (versions.length > 0) errors.forbidden(versionsField, why);
    return;
  }
  if (clientConfig) validateClientConfig(clientConfig, clientField, errors);
  else errors.required(clientField, 'required when strategy is set to Webhook');
  if (versions.length > 0) validateReviewVersions(versions, versionsField, errors);
  else errors.required(versionsField);
}

function validateSelectable(
  fields: readonly { readonly jsonPath: string }[],
  schema: Schema,
  field: string,
  errors: ErrorList,
): void {
  const seen = new Set<string>();
  for (const [i, { jsonPath = '' }] of fields.entries()) {
    const at = `${field}[${i}].jsonPath`;
    const target = jsonPath ? followPath(jsonPath, schema) : undefined;
    if (!target) {
      const why = jsonPath.startsWith('.')
        ? 'does not refer to a valid field'
        : `expected [ or . but got: ${jsonPath.split(/[.[]/)[0]}`;
      if (jsonPath) errors.invalid(at, jsonPath, `is an invalid path: ${why}`);
      else errors.required(at);
      continue;
    }
    if (jsonPath.startsWith('.metadata.'))
      errors.invalid(at, jsonPath, 'must not point to fields in metadata');
    if (!['string', 'boolean', 'integer'].includes(target.schema.type ?? ''))
      errors.invalid(
        at,
        jsonPath,
        'must point to a field of type string, boolean or integer. Enum string fields and strings with formats are allowed.',
      );
    requireUnique(at, jsonPath, seen, errors);
  }
  if (seen.size > SELECTABLE_FIELDS_MAX) errors.tooMany(field, seen.size, SELECTABLE_FIELDS_MAX);
}

const validateScale: Check<CustomResourceSubresources['scale']> = (scale, field, errors) => {
  if (!scale) return;
  const check = (name: string, path: string | undefined, roots: readonly string[], where: string): void => {
    if (!path) errors.required(`${field}.${name}`);
    else if (!path.startsWith('.'))
      errors.invalid(`${field}.${name}`, path, 'must be a simple json path starting with .');
    else if (!roots.some((root) => path.startsWith(root)))
      errors.invalid(`${field}.${name}`, path, `should be a json path under ${where}`);
  };
  check('specReplicasPath', scale.specReplicasPath, ['.spec.'], '.spec');
  check('statusReplicasPath', scale.statusReplicasPath, ['.status.'], '.status');
  if (scale.labelSelectorPath)
    check('labelSelectorPath', scale.labelSelectorPath, ['.spec.', '.status.'], 'either .spec or .status');
};

function validateColumn(
  { name, type, format, jsonPath }: DeepReadonly<CustomResourceColumnDefinition>,
  field: string,
  errors: ErrorList,
): void {
  if (!name) errors.required(`${field}.name`);
  const types = `must be one of ${columnTypes.join(',')}`;
  if (!type) errors.required(`${field}.type`, types);
  else if (!columnTypes.includes(type)) errors.invalid(`${field}.type`, type, types);
  if (format && !columnFormats.includes(format))
    errors.invalid(`${field}.format`, format, `must be one of ${columnFormats.join(',')}`);
  if (!jsonPath) errors.required(`${field}.JSONPath`);
  else if (!jsonPath.startsWith('.'))
    errors.invalid(`${field}.JSONPath`, jsonPath, 'must be a simple json path starting with .');
}
