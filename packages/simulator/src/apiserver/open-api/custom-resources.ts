/**
 * Builds the OpenAPI operations and schemas for custom resources, from their CustomResourceDefinitions.
 * Source: k8s.io/apiextensions-apiserver/pkg/controller/openapi/builder.
 */

import type { CustomResourceDefinition } from '../../api/generated/apiextensions-v1.ts';
import type { GroupVersionKind } from '../../api/group-version.ts';
import type { DeepReadonly } from '../../api/object.ts';
import { keepsUnknown } from '../custom-resources/schema.ts';
import type { ServedResource } from '../discovery/discovery.ts';
import { patchTypes } from '../endpoints/patch.ts';
import { toOpenApiV2Schema } from './custom-version-2.ts';
import {
  META,
  type Operation,
  operationsOf,
  type PathOperation,
  parametersOf,
  typeOf,
} from './operations.ts';
import { loadSchemas, PREFIX, type Schema } from './schemas.ts';

type Definition = DeepReadonly<CustomResourceDefinition>;

const TYPES = ['application/json', 'application/yaml'];
const CONVENTIONS = 'https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md';

/** The name of a kind's schema: `stable.example.com/v1` CronTab is `com.example.stable.v1.CronTab`. */
const typeName = ({ group, version, kind }: GroupVersionKind): string =>
  `${group.split('.').reverse().join('.')}.${version}.${kind}`;

/** Lists the operations of a version's custom resources. They have no /watch/ paths or strategic merge. */
export function customOperations(
  groupVersion: string,
  resources: readonly ServedResource[],
): readonly PathOperation[] {
  const [version = '', group = ''] = groupVersion.split('/').reverse();
  return resources
    .filter(({ name }) => !name.includes('/'))
    .flatMap(({ name, kind }) => {
      const withSubresources = resources.filter(
        (each) => each.name === name || each.name.startsWith(`${name}/`),
      );
      const type = (of: GroupVersionKind): string => (of.kind === 'Scale' ? typeOf(of) : typeName(of));
      return operationsOf(groupVersion, withSubresources, type)
        .filter(([, { action = '' }]) => !action.startsWith('watch'))
        .map(
          ([path, operation]): PathOperation => [
            path,
            adaptToCustomResource(operation, { group, version, kind }),
          ],
        );
    });
}

function adaptToCustomResource(operation: Operation, kind: GroupVersionKind): Operation {
  const { action, body, ...rest } = operation;
  const patches = patchTypes.filter((type) => !type.includes('strategic'));
  const base = { ...rest, ...(action && { action }), kind, consumes: TYPES, produces: TYPES };
  if (action === 'patch') return { ...base, ...(body && { body }), consumes: patches, codes: [200] };
  if (action !== 'deletecollection') return { ...base, ...(body && { body }) };
  const general = rest.parameters.filter((each) => each.in === 'path' || each.name === 'pretty');
  return { ...base, parameters: [...general, ...parametersOf('list')] };
}

/** The schemas of a definition's kind and its list, in one version. */
export async function customSchemas(
  { spec, status }: Definition,
  version: string,
  form: 'v2' | 'v3',
): Promise<ReadonlyMap<string, Schema>> {
  const { kind = '', listKind = `${kind}List`, plural = '' } = status?.acceptedNames ?? {};
  let schema = spec?.versions.find(({ name }) => name === version)?.schema?.openAPIV3Schema;
  if (schema && form === 'v2') schema = keepsUnknown(schema) ? undefined : toOpenApiV2Schema(schema);
  const groupVersionKind = { group: spec?.group ?? '', version, kind };
  const { apiVersion, kind: kindField } = await typeFields();
  const properties = { apiVersion, kind: kindField };
  const item = {
    ...(schema as Schema | undefined),
    type: 'object',
    ...(schema && {
      properties: {
        ...(schema.properties as Schema | undefined),
        ...properties,
        metadata: metadata('ObjectMeta', "The object's name, labels and other metadata.", 'metadata'),
      },
    }),
    'x-kubernetes-group-version-kind': [groupVersionKind],
  };
  const list = {
    description: `${listKind} is a list of ${kind}`,
    type: 'object',
    required: ['items'],
    properties: {
      ...properties,
      items: {
        description: `List of ${plural}. See ${CONVENTIONS}`,
        type: 'array',
        items: { $ref: PREFIX + typeName(groupVersionKind) },
      },
      metadata: metadata('ListMeta', "The list's version, and where it continues.", 'types-kinds'),
    },
    'x-kubernetes-group-version-kind': [{ ...groupVersionKind, kind: listKind }],
  };
  return new Map<string, Schema>([
    [typeName(groupVersionKind), item],
    [`${typeName(groupVersionKind)}List`, list],
  ]);
}

const metadata = (type: string, about: string, section: string): Schema => ({
  description: `${about} See ${CONVENTIONS}#${section}`,
  allOf: [{ $ref: `${PREFIX}${META}${type}` }],
});

/** The schemas of `apiVersion` and `kind`, which are the same for every kind. */
async function typeFields(): Promise<Readonly<Record<string, Schema>>> {
  const status = (await loadSchemas([`${META}Status`])).get(`${META}Status`);
  return status?.['properties'] as Readonly<Record<string, Schema>>;
}
