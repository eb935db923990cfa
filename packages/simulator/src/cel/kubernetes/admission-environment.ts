/**
 * Declares the functions, variables and types for the CEL expressions in admission policies and webhooks.
 * Source: k8s.io/apiserver/pkg/cel/environment/base.go, pkg/admission/plugin/cel/{compile,composition}.go,
 * 1.36.4.
 */

import { type CelType, DYN, listType, mapType, parseType, STRING, structType } from '../cel-type.ts';
import { type Environment, functionsOf, type StructTypes } from '../environment.ts';
import { kubernetesLists, lists, mapInsertion, sets } from '../library/lists.ts';
import { optionals } from '../library/optionals.ts';
import { regex } from '../library/regex.ts';
import { standard } from '../library/standard.ts';
import { strings } from '../library/strings.ts';
import { CelError } from '../values.ts';
import { AUTHORIZER_TYPE, authorizer, RESOURCE_CHECK_TYPE } from './authorizer.ts';
import { cidrs } from './cidr.ts';
import { ips } from './ip.ts';
import { namedFormats } from './named-formats.ts';
import { jsonPatch, patchTypes } from './patch-types.ts';
import { quantities } from './quantity.ts';
import { semvers } from './semver.ts';
import { urls } from './url.ts';

const base = functionsOf(
  standard,
  optionals,
  strings,
  kubernetesLists,
  lists,
  sets,
  mapInsertion,
  regex,
  urls,
  authorizer,
  quantities,
  ips,
  cidrs,
  namedFormats,
  semvers,
);
const withPatches = functionsOf([...base.values()].flat(), jsonPatch);

/**
 * The fields of each struct type, as space-separated `name:type` pairs. The type is a CEL type, another
 * struct or a key of `aggregates`, and defaults to `string`.
 */
const structs: Readonly<Record<string, string>> = {
  'kubernetes.GroupVersionKind': 'group version kind',
  'kubernetes.GroupVersionResource': 'group version resource',
  'kubernetes.UserInfo': 'username uid groups:strings extra:extra',
  'kubernetes.AdmissionRequest':
    'kind:kubernetes.GroupVersionKind resource:kubernetes.GroupVersionResource subResource requestKind:kubernetes.GroupVersionKind requestResource:kubernetes.GroupVersionResource requestSubResource name namespace operation userInfo:kubernetes.UserInfo dryRun:bool options:dyn',
  'kubernetes.NamespaceSpec': 'finalizers:strings',
  'kubernetes.NamespaceCondition': 'status type lastTransitionTime:timestamp message reason',
  'kubernetes.NamespaceStatus': 'conditions:conditions phase',
  'kubernetes.NamespaceMetadata':
    'name generateName namespace labels:labels annotations:labels UID creationTimestamp:timestamp deletionGracePeriodSeconds:int deletionTimestamp:timestamp generation:int resourceVersion finalizers:strings',
  'kubernetes.Namespace':
    'metadata:kubernetes.NamespaceMetadata spec:kubernetes.NamespaceSpec status:kubernetes.NamespaceStatus',
};

const aggregates: Readonly<Record<string, CelType>> = {
  strings: listType(STRING),
  extra: mapType(STRING, listType(STRING)),
  labels: mapType(STRING, STRING),
  conditions: listType(structType('kubernetes.NamespaceCondition')),
};

type Fields = ReadonlyMap<string, CelType>;

function fieldTypes(fields: string): Fields {
  return new Map(
    fields.split(' ').map((field) => {
      const [name = '', type = 'string'] = field.split(':');
      return [name, aggregates[type] ?? parseType(type)];
    }),
  );
}

const VARIABLES = 'kubernetes.variables';

export interface AdmissionEnvironmentOptions {
  /** Whether expressions can use `params`. */
  readonly params?: boolean;
  /** Whether expressions can use `authorizer`. Defaults to true. */
  readonly authorizer?: boolean;
  /** Whether expressions can construct `Object{}` and `JSONPatch{}`. */
  readonly patchTypes?: boolean;
  /** The types of a policy's variables, by name. If unset, expressions can't use `variables`. */
  readonly variables?: ReadonlyMap<string, CelType>;
}

export function admissionEnvironment({
  params = false,
  authorizer: hasAuthorizer = true,
  patchTypes: hasPatchTypes = false,
  variables,
}: AdmissionEnvironmentOptions): Environment {
  const all = new Map<string, CelType>([
    ['object', DYN],
    ['oldObject', DYN],
    ['namespaceObject', structType('kubernetes.Namespace')],
    ['request', structType('kubernetes.AdmissionRequest')],
  ]);
  if (params) all.set('params', DYN);
  if (hasAuthorizer) {
    all.set('authorizer', AUTHORIZER_TYPE);
    all.set('authorizer.requestResource', RESOURCE_CHECK_TYPE);
  }
  if (variables) all.set('variables', structType(VARIABLES));
  return {
    functions: hasPatchTypes ? withPatches : base,
    variables: all,
    structs: structTypes(variables, hasPatchTypes),
  };
}

const structFields = new Map(Object.entries(structs).map(([name, fields]) => [name, fieldTypes(fields)]));

function structTypes(variables: Fields | undefined, hasPatchTypes: boolean): StructTypes {
  const fieldsOf = (name: string) => (name === VARIABLES ? variables : structFields.get(name));
  const isPatchType = (name: string): boolean => hasPatchTypes && patchTypes.has(name);
  return {
    has: (name) => isPatchType(name) || fieldsOf(name) !== undefined,
    field: (type, field) => (isPatchType(type) ? patchTypes.field(type, field) : fieldsOf(type)?.get(field)),
    make: (type, fields) =>
      isPatchType(type) ? patchTypes.make(type, fields) : new CelError(`unknown type '${type}'`),
  };
}

/**
 * Returns the type that other expressions see for a policy variable. Opaque, struct and `type` become `dyn`.
 */
export function variableType(type: CelType): CelType {
  if (['opaque', 'struct', 'type'].includes(type.kind)) return DYN;
  return { ...type, parameters: type.parameters.map(variableType) };
}
