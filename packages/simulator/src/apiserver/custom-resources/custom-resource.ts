/**
 * Builds the `Resource` for one version of a custom resource, so it's served like a built-in kind.
 * Source: k8s.io/apiextensions-apiserver/pkg/{apiserver/customresource_handler.go,registry/customresource}.
 */

import type {
  CustomResourceDefinition,
  CustomResourceDefinitionVersion,
} from '../../api/generated/apiextensions-v1.ts';
import { groupVersion } from '../../api/group-version.ts';
import { type DeepReadonly, deepCopy, deepFreeze, type KubeObject } from '../../api/object.ts';
import { semanticEqual } from '../../api/semantic-equal.ts';
import { forbidden } from '../../api/status.ts';
import { perObject } from '../per-object.ts';
import type { Resource, SelectableFields, Subresource, UpdateStrategy } from '../resource.ts';
import { scaleSubresource } from '../resources/workloads/scaling.ts';
import { isConditionTrue } from './conditions.ts';
import { decodeCustom } from './decode.ts';
import { setAt, valuesAt } from './field-path.ts';
import { customType } from './go-type.ts';
import { printerOf } from './printer-columns.ts';
import { applySchemaDefaults, prune } from './prune.ts';
import type { Json, Schema } from './schema.ts';
import { sortByVersionPriority } from './version-priority.ts';
import { convertToVersion, hasWebhook, pruneAndDefault, schemaOf, storageVersion } from './versions.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;
type Custom = DeepReadonly<KubeObject>;
type Version = DeepReadonly<CustomResourceDefinitionVersion>;

export function buildCustomResource(
  definition: Definition,
  version: Version,
  versions: () => readonly Resource[],
): Resource {
  const { spec, status } = definition;
  const { group = '', scope = '' } = spec ?? {};
  const accepted = status?.acceptedNames ?? { plural: '', kind: '' };
  const { plural, singular = '', kind, listKind, shortNames, categories } = accepted;
  const schema: Schema = schemaOf(definition, `${group}/${version.name}`);
  const hasStatus = version.subresources?.status !== undefined;
  const names = {
    group,
    version: version.name,
    resource: plural,
    kind,
    singular,
    namespaced: scope === 'Namespaced',
    storagePrefix: `${group}/${plural}`,
  };
  const stored = { ...names, version: spec?.versions.find(({ storage }) => storage)?.name ?? version.name };
  return {
    ...names,
    ...(listKind && { listKind }),
    ...(shortNames && { shortNames }),
    ...(categories && { categories }),
    allowUnconditionalUpdate: false,
    goType: customType(kind, schema),
    ...(version.deprecated && { deprecated: version.deprecationWarning ?? deprecation(definition, version) }),
    decodeCustomResource: (...args) => decodeCustom(names, schema, ...args),
    defaults: (draft) => {
      prune(draft, schema);
      applySchemaDefaults(draft, schema);
    },
    ...(isConditionTrue(definition, 'Terminating') && {
      confirm: async (_, { metadata }, old) => {
        const why = 'create not allowed while custom resource definition is terminating';
        if (!old) throw forbidden(names, metadata.name ?? '', why);
      },
    }),
    prepareForCreate: (draft) => {
      draft.metadata.generation = 1;
      if (hasStatus) setStatus(draft, undefined);
    },
    prepareForUpdate: (draft, old) => {
      if (hasStatus) setStatus(draft, statusOf(old));
      if (!semanticEqual(withoutMetadata(draft), withoutMetadata(old)))
        draft.metadata.generation = (old.metadata.generation ?? 0) + 1;
    },
    loadValidation: async () => (await import('./validate-object.ts')).objectValidation(schema, version),
    ...printerOf(version),
    ...selectableBy(version),
    subresources: subresourcesOf(version, schema),
    // If there's a conversion webhook, converting-storage.ts converts the objects instead.
    ...(hasWebhook(definition)
      ? { storedAs: { resource: stored as Resource, toStorage: unchanged, fromStorage: unchanged } }
      : {
          versions,
          storedAs: { resource: stored as Resource, ...conversionsOf(definition, groupVersion(names)) },
        }),
  };
}

const unchanged = (object: Custom): KubeObject => object as KubeObject;

function conversionsOf(definition: Definition, apiVersion: string) {
  return {
    toStorage: (object: Custom) => convertToVersion(object, storageVersion(definition), definition),
    fromStorage: perObject((stored: Custom) =>
      deepFreeze(convertToVersion(pruneAndDefault(stored, definition), apiVersion, definition)),
    ),
  };
}

/** The warning for a deprecated version. It suggests a newer version if one is served. */
function deprecation({ spec }: Definition, version: Version): string {
  const named = ({ name }: Version): string => `${spec?.group}/${name} ${spec?.names.kind}`;
  const current = spec?.versions.filter((each) => each.served && !each.deprecated) ?? [];
  const [best = version] = sortByVersionPriority([version, ...current]);
  return `${named(version)} is deprecated${best === version ? '' : `; use ${named(best)}`}`;
}

const withoutMetadata = ({ metadata: _, ...rest }: Custom): unknown => rest;

const statusOf = (object: Custom): unknown => (object as Custom & Json).status;

function setStatus(draft: KubeObject, status: unknown): void {
  if (status === undefined) delete (draft as KubeObject & Json).status;
  else (draft as KubeObject & Json).status = deepCopy(status as Json);
}

/** The fields that a field selector can use. The path `.spec.color` is selected as `spec.color`. */
function selectableBy({ selectableFields = [] }: Version): SelectableFields {
  const paths = selectableFields.map(({ jsonPath }) => jsonPath);
  const textAt = (object: Custom, path: string): string => String(valuesAt(object, path)[0] ?? '');
  return {
    fieldNames: paths.map((path) => path.slice(1)),
    fields: (object) => Object.fromEntries(paths.map((path) => [path.slice(1), textAt(object, path)])),
  };
}

function subresourcesOf(version: Version, schema: Schema): Record<string, Subresource> {
  const { status, scale } = version.subresources ?? {};
  const update: UpdateStrategy = {
    allowUnconditionalUpdate: false,
    prepareForUpdate: (draft, old) => {
      const newStatus = statusOf(draft);
      for (const key of Object.keys(draft)) delete (draft as KubeObject & Json)[key];
      Object.assign(draft, deepCopy<KubeObject>(old));
      setStatus(draft, newStatus);
    },
    loadValidation: async () => (await import('./validate-object.ts')).statusValidation(schema, version),
  };
  return {
    ...(status && { status: { update } }),
    ...(scale &&
      scaleSubresource({
        replicasPath: scale.specReplicasPath,
        read: (object) => ({
          replicas: Number(valuesAt(object, scale.specReplicasPath)[0] ?? 0),
          current: Number(valuesAt(object, scale.statusReplicasPath)[0] ?? 0),
          selector: String((scale.labelSelectorPath && valuesAt(object, scale.labelSelectorPath)[0]) ?? ''),
        }),
        isUnset: (object) => valuesAt(object, scale.specReplicasPath)[0] === undefined,
        write: (draft, replicas) => setAt(draft as KubeObject & Json, scale.specReplicasPath, replicas),
      })),
  };
}
