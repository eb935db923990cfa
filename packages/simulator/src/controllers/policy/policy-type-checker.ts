/**
 * Type-checks a ValidatingAdmissionPolicy's CEL expressions against each kind that the policy matches. The
 * API server can't do that when it evaluates them, since one policy can match many kinds.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go, 1.36.4.
 */

import { type ApiClient, statusError } from '../../api/client/client.ts';
import { apiPathOf } from '../../api/group-version.ts';
import type { KubeObject } from '../../api/object.ts';
import { type CelType, DYN } from '../../cel/cel-type.ts';
import { compile } from '../../cel/compile.ts';
import { variableType } from '../../cel/kubernetes/admission-environment.ts';
import { type OpenApiSchema, SchemaTypes, typedEnvironment } from '../../cel/kubernetes/schema-types.ts';

export interface ValidatingPolicy extends KubeObject {
  readonly spec: {
    readonly paramKind?: { readonly apiVersion?: string; readonly kind?: string };
    readonly matchConstraints?: {
      readonly resourceRules?: readonly {
        readonly apiGroups?: readonly string[];
        readonly apiVersions?: readonly string[];
        readonly resources?: readonly string[];
      }[];
    };
    readonly variables?: readonly { readonly name: string; readonly expression: string }[];
    readonly validations?: readonly { readonly expression: string; readonly messageExpression?: string }[];
  };
  readonly status?: { readonly observedGeneration?: number };
}

export interface ExpressionWarning {
  readonly fieldRef: string;
  readonly warning: string;
}

interface Kind {
  /** `apps/v1`, or `v1` for the core group. */
  readonly groupVersion: string;
  readonly kind: string;
}

/** A kind with its CEL type (`type`) and the types of its fields (`types`). */
interface TypedKind extends Kind {
  readonly types: SchemaTypes;
  readonly type: CelType;
}

const KINDS_MAX = 10;

interface ResourceList extends KubeObject {
  readonly resources: readonly { readonly name: string; readonly kind: string }[];
}

interface Schema extends OpenApiSchema {
  readonly 'x-kubernetes-group-version-kind'?: readonly { group: string; version: string; kind: string }[];
}

interface OpenApiDocument extends KubeObject {
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

/**
 * Type-checks a policy, and returns a warning for each expression that has type errors.
 * @param isOpen selects the schemas to treat as `dyn`, which accepts any value
 */
export async function findTypeWarnings(
  client: ApiClient,
  { spec }: ValidatingPolicy,
  isOpen: (schema: OpenApiSchema) => boolean = () => false,
): Promise<readonly ExpressionWarning[]> {
  const documents = new Map<string, OpenApiDocument | undefined>();
  const objects: TypedKind[] = [];
  for (const kind of await resolveKinds(client, spec.matchConstraints?.resourceRules ?? [])) {
    const object = await loadKindType(client, kind, documents, isOpen);
    if (object) objects.push(object);
  }
  const { apiVersion = '', kind = '' } = spec.paramKind ?? {};
  const params = kind
    ? await loadKindType(client, { groupVersion: apiVersion, kind }, documents, isOpen)
    : undefined;
  const warning = (fieldRef: string, expression: string | undefined): ExpressionWarning[] => {
    const errors = expression
      ? objects.flatMap((object) => findTypeError(expression, spec.variables ?? [], object, params) ?? [])
      : [];
    return errors.length > 0 ? [{ fieldRef, warning: errors.join('\n') }] : [];
  };
  return (spec.validations ?? []).flatMap(({ expression, messageExpression }, i) => [
    ...warning(`spec.validations[${i}].expression`, expression),
    ...warning(`spec.validations[${i}].messageExpression`, messageExpression),
  ]);
}

type Rules = NonNullable<NonNullable<ValidatingPolicy['spec']['matchConstraints']>['resourceRules']>;

/** Resolves the rules' resources to at most `KINDS_MAX` kinds. Skips wildcards and subresources. */
async function resolveKinds(client: ApiClient, rules: Rules): Promise<readonly Kind[]> {
  const kinds = new Map<string, Kind>();
  for (const { apiGroups = [], apiVersions = [], resources = [] } of rules) {
    if ([...apiGroups, ...apiVersions].some((name) => name.includes('*'))) continue;
    const named = resources.filter((name) => !/[*/]/.test(name));
    for (const group of named.length > 0 ? apiGroups : [])
      for (const version of apiVersions) {
        const groupVersion = group ? `${group}/${version}` : version;
        const list = await getIfServed<ResourceList>(client, `/${apiPathOf(groupVersion)}`);
        for (const { name, kind } of list?.resources ?? [])
          if (named.includes(name)) kinds.set(`${group}/${version}, Kind=${kind}`, { groupVersion, kind });
      }
  }
  return [...kinds.keys()]
    .sort()
    .flatMap((key) => kinds.get(key) ?? [])
    .slice(0, KINDS_MAX);
}

/**
 * GETs a path, or returns undefined on a 404. Uses the transport directly, because the 404 for an API group
 * that isn't installed is plain text, and not a Status.
 */
async function getIfServed<T>({ transport, userAgent }: ApiClient, path: string): Promise<T | undefined> {
  const { status, body } = await transport.roundTrip({
    method: 'GET',
    path,
    typed: true,
    headers: { 'user-agent': userAgent },
  });
  if (status === 404) return undefined;
  if (status >= 400) throw statusError(body);
  return body as T;
}

/**
 * Builds a kind's CEL type from the API server's OpenAPI document. Returns undefined if it has no schema.
 * @param documents a cache of OpenAPI documents, by path
 */
async function loadKindType(
  client: ApiClient,
  { groupVersion, kind }: Kind,
  documents: Map<string, OpenApiDocument | undefined>,
  isOpen: (schema: OpenApiSchema) => boolean,
): Promise<TypedKind | undefined> {
  const path = `/openapi/v3/${apiPathOf(groupVersion)}`;
  if (!documents.has(path)) documents.set(path, await getIfServed<OpenApiDocument>(client, path));
  const { schemas = {} } = documents.get(path)?.components ?? {};
  const [version, group = ''] = groupVersion.split('/').reverse();
  const schema = Object.values(schemas).find((each) =>
    each['x-kubernetes-group-version-kind']?.some(
      (known) => known.group === group && known.version === version && known.kind === kind,
    ),
  );
  if (!schema) return undefined;
  const opened = Object.entries(schemas).map(([name, each]) => [
    name,
    isOpen(each) ? { format: 'int-or-string' } : each,
  ]);
  const types = new SchemaTypes(Object.fromEntries(opened));
  return { groupVersion, kind, types, type: isOpen(schema) ? DYN : types.typeOf(kind, schema) };
}

/** Compiles an expression for one kind. Returns the error message, or undefined if it compiles. */
function findTypeError(
  expression: string,
  variables: NonNullable<ValidatingPolicy['spec']['variables']>,
  object: TypedKind,
  params: TypedKind | undefined,
): string | undefined {
  const variableTypes = new Map<string, CelType>();
  const environment = typedEnvironment(
    { params: params !== undefined, variables: variableTypes },
    [object.types, ...(params ? [params.types] : [])],
    object.type,
    params?.type,
  );
  for (const { name, expression: text } of variables) {
    let type = DYN;
    try {
      type = variableType(compile(text, environment).type);
    } catch {
      // A variable that doesn't compile gets the type `dyn`, and no warning.
    }
    variableTypes.set(name, type);
  }
  try {
    compile(expression, environment);
    return undefined;
  } catch (error) {
    const { groupVersion, kind } = object;
    const prefix = groupVersion.includes('/') ? '' : '/';
    return `${prefix}${groupVersion}, Kind=${kind}: ${(error as Error).message}\n`;
  }
}
