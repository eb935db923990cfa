/** Turns the OpenAPI schemas of the kinds in groups.ts into TypeScript interfaces. */
import { KUBERNETES_VERSION } from '../../src/api/kubernetes-version.ts';
import { loadSchemas } from '../../src/apiserver/open-api/schemas.ts';
import {
  type ApiTypeGroup,
  alwaysSet,
  anyValue,
  enumerated,
  groups,
  handWritten,
  nullable,
} from './groups.ts';

interface Schema {
  readonly $ref?: string;
  readonly allOf?: readonly Schema[];
  readonly type?: string;
  readonly enum?: readonly string[];
  readonly items?: Schema;
  readonly required?: readonly string[];
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly additionalProperties?: Schema;
  readonly 'x-kubernetes-group-version-kind'?: readonly { group: string; version: string; kind: string }[];
}

type Schemas = ReadonlyMap<string, Schema>;

const HEADER = `/** Written by scripts/generate-types.ts from the schemas of Kubernetes ${KUBERNETES_VERSION}; do not edit. */`;

/** Returns the source code of each generated file, by file name. */
export async function generateTypeFiles(): Promise<ReadonlyMap<string, string>> {
  const names = groups.flatMap(({ prefix, kinds }) => kinds.map((kind) => `${prefix}.${kind}`));
  const schemas: Schemas = await loadSchemas(names);
  const owners = new Map<string, ApiTypeGroup>();
  return new Map(groups.map((group) => [`${group.file}.ts`, generateFile(group, schemas, owners)]));
}

/**
 * Generates one group's file. `owners` maps each schema to the group whose file declares it, and gains the
 * schemas that this group declares.
 */
function generateFile(group: ApiTypeGroup, schemas: Schemas, owners: Map<string, ApiTypeGroup>): string {
  const imports = new Map<string, Set<string>>();
  const interfaces = new Map<string, string>();

  /** Returns the TypeScript name for a schema, and imports or declares that type if needed. */
  function refer(fullName: string): string {
    const name = fullName.slice(fullName.lastIndexOf('.') + 1);
    if (anyValue.has(name)) return 'unknown';
    const schema = schemas.get(fullName);
    if (!schema) throw new Error(`There's no schema named ${fullName}. Check scripts/api-types/groups.ts.`);
    if (!(name in handWritten) && !schema.properties) return 'object';
    const owner = owners.get(fullName);
    const path = handWritten[name] ?? (owner && owner !== group ? `./${owner.file}.ts` : undefined);
    if (path) imports.set(path, (imports.get(path) ?? new Set()).add(name));
    else if (!owner) {
      owners.set(fullName, group);
      interfaces.set(name, generateInterface(name, schema, refer));
    }
    return name;
  }

  for (const kind of group.kinds) refer(`${group.prefix}.${kind}`);
  const importLines = sorted(imports).map(
    ([path, names]) => `import type { ${[...names].sort().join(', ')} } from '${path}';`,
  );
  const declarations = sorted(interfaces).map(([, text]) => text);
  return `${[[HEADER, ...importLines].join('\n'), ...declarations].join('\n\n')}\n`;
}

function generateInterface(name: string, schema: Schema, refer: (fullName: string) => string): string {
  const [kind] = schema['x-kubernetes-group-version-kind'] ?? [];
  const commonFields: Readonly<Record<string, string>> = kind
    ? {
        apiVersion: `'${kind.group ? `${kind.group}/` : ''}${kind.version}'`,
        kind: `'${kind.kind}'`,
        metadata: 'ObjectMeta',
      }
    : {};
  const fields = Object.entries(schema.properties ?? {}).map(([field, property]) => {
    const path = `${name}.${field}`;
    const key = /^[$\w]+$/.test(field) ? field : `'${field}'`;
    const isRequired = field in commonFields || schema.required?.includes(field) || alwaysSet.has(path);
    const values = enumerated.has(path) ? property.enum?.map((value) => `'${value}'`).join(' | ') : undefined;
    const type = `${values ?? typeOf(property, refer)}${nullable.has(path) ? ' | null' : ''}`;
    return `  ${key}${isRequired ? '' : '?'}: ${commonFields[field] ?? type};`;
  });
  return [`export interface ${name} {`, ...fields, '}'].join('\n');
}

function typeOf(schema: Schema, refer: (fullName: string) => string): string {
  const reference = schema.$ref ?? schema.allOf?.[0]?.$ref;
  if (reference) return refer(reference.slice(reference.lastIndexOf('/') + 1));
  if (schema.items) return `${typeOf(schema.items, refer)}[]`;
  if (schema.additionalProperties) return `Record<string, ${typeOf(schema.additionalProperties, refer)}>`;
  return schema.type === 'integer' ? 'number' : (schema.type ?? 'unknown');
}

const sorted = <Value>(map: ReadonlyMap<string, Value>): [string, Value][] =>
  [...map].sort(([one], [other]) => (one < other ? -1 : 1));
