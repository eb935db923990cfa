/** The kinds, fields and values that a manifest can have, from the tables that the book's API server uses. */
import { type GoStruct, goType, kindType } from '@one-pod/simulator/api/go-types/go-types.ts';
import '@one-pod/simulator/api/go-types/other-tables.ts';
import { servedResources } from '@one-pod/simulator/internal/apiserver/discovery/generated/served-resources.ts';
import { packages } from '@one-pod/simulator/internal/apiserver/open-api/generated/packages.ts';

export interface Kind {
  readonly apiVersion: string;
  readonly kind: string;
}

/**
 * Returns the kinds that can be created. In `servedResources`, a one-word line gives the apiVersion of the
 * lines after it.
 */
function readKinds(): Kind[] {
  let apiVersion = '';
  return servedResources.split('\n').flatMap((line) => {
    const [resource = '', , kind, , verbs = ''] = line.split(' ');
    if (kind === undefined) apiVersion = resource;
    return kind && !resource.includes('/') && /\*|create/.test(verbs) ? [{ apiVersion, kind }] : [];
  });
}

export const kinds: readonly Kind[] = [...readKinds(), { apiVersion: 'v1', kind: 'Config' }];

/** Returns a built-in kind's Go type, or undefined for other kinds, such as custom resources. */
export function typeOfKind({ apiVersion, kind }: Kind): GoStruct | undefined {
  if (!kinds.some((known) => known.kind === kind && known.apiVersion === apiVersion)) return undefined;
  if (kind === 'Config') return goType('clientcmd.Config') as GoStruct;
  const [version, group = ''] = apiVersion.split('/').reverse();
  return kindType(group, kind, version);
}

interface Schema {
  readonly properties?: Record<string, { readonly enum?: string[]; readonly items?: { enum?: string[] } }>;
}

/** Looks up a field's enum values. Returns undefined if the field isn't an enum. */
export type EnumLookup = (struct: GoStruct, field: string) => readonly string[] | undefined;

/**
 * Loads enum values from the OpenAPI schemas of this API group and the core group, because the Go types don't
 * list them.
 */
export async function loadEnumLookup(apiVersion: string): Promise<EnumLookup> {
  const groupPackage = `io.k8s.api.${apiVersion.replace(/(\..*)?\//, '.')}`;
  const tables = await Promise.all(
    // Ignore a failed download, because field names still work without the enums.
    [groupPackage, 'io.k8s.api.core.v1'].map((name) => packages[name]?.().catch(() => undefined)),
  );
  const lines = tables.flatMap((table) => table?.lines.split('\n') ?? []);
  const schemas = new Map(lines.toReversed().map((line) => [/\w+\.\w+(?= )/.exec(line)?.[0], line]));
  return (struct, field) => {
    const line = schemas.get(struct.name);
    if (!line?.includes('"enum"')) return undefined;
    const property = (JSON.parse(line.slice(line.indexOf(' '))) as Schema).properties?.[field];
    return property?.enum ?? property?.items?.enum;
  };
}
