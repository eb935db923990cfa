/**
 * Checks a policy's expressions against the types of the objects that it's for. The API server can't do that when it
 * evaluates them, since one policy can be for many types.
 * Source: k8s.io/apiserver/pkg/admission/plugin/policy/validating/typechecking.go, 1.36.4.
 */

import { type ApiClient, statusError } from '../../api/client/client.ts';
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

/** A kind's type, and those of its fields. */
interface Typed extends Kind {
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

/** @param isOpen picks the schemas whose values may be anything */
export async function typeWarnings(
  client: ApiClient,
  { spec }: ValidatingPolicy,
  isOpen: (schema: OpenApiSchema) => boolean = () => false,
): Promise<readonly ExpressionWarning[]> {
  const documents = new Map<string, OpenApiDocument | undefined>();
  const objects: Typed[] = [];
  for (const kind of await kindsOf(client, spec.matchConstraints?.resourceRules ?? [])) {
    const object = await typed(client, kind, documents, isOpen);
    if (object) objects.push(object);
  }
  const { apiVersion = '', kind = '' } = spec.paramKind ?? {};
  const params = kind
    ? await typed(client, { groupVersion: apiVersion, kind }, documents, isOpen)
    : undefined;
  const warning = (fieldRef: string, expression: string | undefined): ExpressionWarning[] => {
    const errors = expression
      ? objects.flatMap((object) => errorOf(expression, spec.variables ?? [], object, params) ?? [])
      : [];
    return errors.length > 0 ? [{ fieldRef, warning: errors.join('\n') }] : [];
  };
  return (spec.validations ?? []).flatMap(({ expression, messageExpression }, i) => [
    ...warning(`spec.validations[${i}].expression`, expression),
    ...warning(`spec.validations[${i}].messageExpression`, messageExpression),
  ]);
}

type Rules = NonNullable<NonNullable<ValidatingPolicy['spec']['matchConstraints']>['resourceRules']>;

/** The kinds that the rules name. A rule with a `*` counts for nothing. */
async function kindsOf(client: ApiClient, rules: Rules): Promise<readonly Kind[]> {
  const found = new Map<string, Kind>();
  for (const { apiGroups = [], apiVersions = [], resources = [] } of rules) {
    if ([...apiGroups, ...apiVersions].some((name) => name.includes('*'))) continue;
    const named = resources.filter((name) => !/[*/]/.test(name));
    for (const group of named.length > 0 ? apiGroups : [])
      for (const version of apiVersions) {
        const groupVersion = group ? `${group}/${version}` : version;
        const list = await ifServed<ResourceList>(client, `/${rootOf(groupVersion)}`);
        for (const { name, kind } of list?.resources ?? [])
          if (named.includes(name)) found.set(`${group}/${version}, Kind=${kind}`, { groupVersion, kind });
      }
  }
  return [...found.keys()]
    .sort()
    .flatMap((key) => found.get(key) ?? [])
    .slice(0, KINDS_MAX);
}

/** A policy may name a group that isn't installed. That 404 is plain text, and not a Status. */
async function ifServed<T>({ transport, userAgent }: ApiClient, path: string): Promise<T | undefined> {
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

const rootOf = (groupVersion: string): string =>
  `${groupVersion.includes('/') ? 'apis' : 'api'}/${groupVersion}`;

/** @param documents those that have been read already, by their path */
async function typed(
  client: ApiClient,
  { groupVersion, kind }: Kind,
  documents: Map<string, OpenApiDocument | undefined>,
  isOpen: (schema: OpenApiSchema) => boolean,
): Promise<Typed | undefined> {
  const path = `/openapi/v3/${rootOf(groupVersion)}`;
  if (!documents.has(path)) documents.set(path, await ifServed<OpenApiDocument>(client, path));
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

/** Why the expression doesn't fit the type; undefined if it does. */
function errorOf(
  expression: string,
  variables: NonNullable<ValidatingPolicy['spec']['variables']>,
  object: Typed,
  params: Typed | undefined,
): string | undefined {
  const known = new Map<string, CelType>();
  const environment = typedEnvironment(
    { params: params !== undefined, variables: known },
    [object.types, ...(params ? [params.types] : [])],
    object.type,
    params?.type,
  );
  for (const { name, expression: text } of variables) {
    let type = DYN;
    try {
      type = variableType(compile(text, environment).type);
    } catch {
      // There's no warning about variables themselves.
    }
    known.set(name, type);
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
