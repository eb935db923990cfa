/**
 * Writes src/apiserver/open-api/generated: the schemas of the API's kinds, and the query
 * parameters. The descriptions are left out: the engine's client-descriptions.js provides them.
 *
 *     npm run generate:open-api -- FOLDER
 *
 * FOLDER holds the sources of Kubernetes 1.36.4: api/openapi-spec/v3 has the documents, and pkg/generated/openapi
 * has their enum values. Without FOLDER, only the documents' hashes are written. Do that after you
 * update @kubernetes/client-node.
 */

import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KUBERNETES_VERSION } from '../src/api/kubernetes-version.ts';
import { builtInResources } from '../src/apiserver/discovery/discovery.ts';

const [folder] = process.argv.slice(2);

interface Schema {
  readonly $ref?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly additionalProperties?: Schema;
  readonly 'x-kubernetes-group-version-kind'?: readonly unknown[];
}

interface Parameter {
  readonly name: string;
  readonly in: string;
  readonly schema: { readonly type: string };
}

interface Operation {
  readonly parameters?: readonly Parameter[];
}

interface Document {
  readonly paths: Readonly<
    Record<string, Readonly<Record<string, Operation>> & { parameters?: readonly Parameter[] }>
  >;
  readonly components: { readonly schemas?: Readonly<Record<string, Schema>> };
}

/** The keys of a schema, in the order in which a real API server writes them. */
const keyOrder = [
  ...['$ref', 'type', 'nullable', 'format', 'title', 'default', 'maximum', 'minimum'],
  ...[
    'maxLength',
    'minLength',
    'pattern',
    'maxItems',
    'minItems',
    'uniqueItems',
    'enum',
    'required',
    'items',
  ],
  ...['allOf', 'oneOf', 'anyOf', 'not', 'properties', 'additionalProperties'],
];

const output = new URL('../src/apiserver/open-api/generated/', import.meta.url);
const enumValues = folder ? readEnumValues() : new Map<string, readonly unknown[]>();
if (folder) {
  writeSchemas(readSchemas());
  writeParameters();
}
await writeHashes();

function readSchemas(): ReadonlyMap<string, Schema> {
  const schemas = new Map<string, Schema>();
  for (const name of ['api', 'apis', 'version', ...groupsAndVersions()])
    for (const [title, schema] of Object.entries(read(name).components.schemas ?? {}))
      schemas.set(title, schema);
  for (const [title, { 'x-kubernetes-group-version-kind': kinds }] of Object.entries(readSwaggerSchemas())) {
    const schema = schemas.get(title);
    // Take the kinds from swagger.json, because each v3 document only lists those of its own API version.
    if (schema && kinds) schemas.set(title, { ...schema, 'x-kubernetes-group-version-kind': kinds });
  }
  return schemas;
}

function readSwaggerSchemas(): Readonly<Record<string, Schema>> {
  return JSON.parse(readFileSync(join(folder as string, 'api/openapi-spec/swagger.json'), 'utf8'))
    .definitions;
}

function groupsAndVersions(): readonly string[] {
  const versions = [...builtInResources().keys()];
  return versions.map((version) => (version === 'v1' ? 'api/v1' : `apis/${version}`));
}

function read(name: string): Document {
  const file = `${name.replaceAll('/', '__')}_openapi.json`;
  return JSON.parse(readFileSync(join(folder as string, 'api/openapi-spec/v3', file), 'utf8'));
}

/** Writes one file per Go package, with one line per schema. */
function writeSchemas(schemas: ReadonlyMap<string, Schema>): void {
  const packages = new Map<string, string[]>();
  for (const [title, schema] of [...schemas].sort(([one], [other]) => (one < other ? -1 : 1))) {
    const owner = title.slice(0, title.lastIndexOf('.'));
    const lines = packages.get(owner) ?? [];
    packages.set(owner, lines);
    lines.push(`${title} ${JSON.stringify(normalizeSchema(withEnums(title, schema)))}`);
  }
  rmSync(new URL('schemas', output), { recursive: true, force: true });
  mkdirSync(new URL('schemas', output));
  const list = [...packages].map(([owner, lines]) => {
    const file = owner.split('.').slice(-2).join('-');
    write(
      `schemas/${file}.ts`,
      `/** Written by scripts/generate-open-api.ts from the documents of Kubernetes ${KUBERNETES_VERSION}; do not edit. See schemas.ts. */\nexport const lines = ${literal(lines.join('\n'))};\n`,
    );
    return `  '${owner}': () => import('./schemas/${file}.ts'),\n`;
  });
  write(
    'packages.ts',
    `/** Written by scripts/generate-open-api.ts; do not edit. Where the schemas of each package are. */\nexport const packages: Readonly<Record<string, () => Promise<{ readonly lines: string }>>> = {\n${list.join('')}};\n`,
  );
  console.log(`${schemas.size} schemas in ${packages.size} files`);
}

/** Writes the query parameters of each action, such as `list`, and of subresources such as `pods/log`. */
function writeParameters(): void {
  const { paths } = read('api/v1');
  const queryParametersOf = (
    path: string,
    method: string,
    general = paths[path]?.parameters,
  ): readonly Parameter[] =>
    [...(paths[path]?.[method]?.parameters ?? []), ...(general ?? [])].filter(
      (parameter) => !['name', 'namespace', 'pretty'].includes(parameter.name) && parameter.in === 'query',
    );
  const pods = '/api/v1/namespaces/{namespace}/pods';
  const groups = Object.entries({
    list: queryParametersOf(pods, 'get'),
    post: queryParametersOf(pods, 'post'),
    patch: queryParametersOf(`${pods}/{name}`, 'patch'),
    delete: queryParametersOf(`${pods}/{name}`, 'delete'),
    ...Object.fromEntries(
      ['attach', 'exec', 'log', 'portforward', 'proxy'].map((name) => [
        `pods/${name}`,
        queryParametersOf(`${pods}/{name}/${name}`, 'get'),
      ]),
    ),
    'nodes/proxy': queryParametersOf('/api/v1/nodes/{name}/proxy', 'get'),
    'services/proxy': queryParametersOf('/api/v1/namespaces/{namespace}/services/{name}/proxy', 'get'),
  });
  const lines = groups.flatMap(([group, parameters]) => [
    `=${group}`,
    ...parameters.map(({ name, schema }) => `${name} ${schema.type}`),
  ]);
  write(
    'parameters.ts',
    `/** Written by scripts/generate-open-api.ts from the documents of Kubernetes ${KUBERNETES_VERSION}; do not edit. See operations.ts. */\nexport const parameters = ${literal(lines.join('\n'))};\n`,
  );
}

/** Precomputes the hashes that clients use to cache the documents. Hashing on request would be too slow. */
async function writeHashes(): Promise<void> {
  const { documentNames, OpenApiDocuments } = await import('../src/apiserver/open-api/documents.ts');
  const documents = new OpenApiDocuments(builtInResources());
  const lines: string[] = [];
  for (const name of documentNames()) {
    const text = JSON.stringify(await documents.version3(name)).replace(
      /[<>&]/g,
      (character) => `\\u00${character.charCodeAt(0).toString(16)}`,
    );
    lines.push(`${name} ${createHash('sha512').update(text).digest('hex').toUpperCase()}`);
  }
  write(
    'hashes.ts',
    `/** Written by scripts/generate-open-api.ts; do not edit. The SHA-512 of each document of the built-in API. */\nexport const hashes = \`${lines.join('\n')}\`;\n`,
  );
}

function write(name: string, text: string): void {
  writeFileSync(new URL(name, output), text);
}

/** Quotes text as a JavaScript template literal. */
function literal(text: string): string {
  return `\`${text.replace(/[\\`]|\$\{/g, '\\$&')}\``;
}

/** Sorts a schema's keys recursively, and removes its descriptions. */
function normalizeSchema(value: unknown, keysAreFieldNames = false): unknown {
  if (Array.isArray(value)) return value.map((each) => normalizeSchema(each));
  if (typeof value !== 'object' || value === null) return value;
  const rank = (key: string): number =>
    keysAreFieldNames || !keyOrder.includes(key) ? keyOrder.length : keyOrder.indexOf(key);
  return Object.fromEntries(
    Object.entries(value)
      .filter(([key]) => keysAreFieldNames || key !== 'description')
      .sort(([one], [other]) => rank(one) - rank(other) || (one < other ? -1 : 1))
      .map(([key, each]) => [
        key,
        !keysAreFieldNames && isData(key)
          ? each
          : normalizeSchema(each, key === 'properties' && !keysAreFieldNames),
      ]),
  );
}

function isData(key: string): boolean {
  return key === 'default' || key === 'enum' || key.startsWith('x-');
}

/** Reads each field's enum values from the Go source, keyed by `TYPE FIELD`. */
function readEnumValues(): ReadonlyMap<string, readonly unknown[]> {
  const enums = new Map<string, readonly unknown[]>();
  let [type, field] = ['', ''];
  const source = readFileSync(
    join(folder as string, 'pkg/generated/openapi/zz_generated.openapi.go'),
    'utf8',
  );
  for (const line of source.split('\n')) {
    const text = line.trimStart();
    const depth = line.length - text.length;
    if (line.startsWith('func schema_')) type = line.slice('func schema_'.length, line.indexOf('(ref '));
    else if (depth === 5 && text.startsWith('"')) field = text.slice(1, text.indexOf('"', 1));
    else if (text.startsWith('Enum:')) {
      const list = text.slice(text.indexOf('}{') + 2, text.lastIndexOf('}'));
      enums.set(`${type} ${field}`, JSON.parse(`[${list}]`));
    }
  }
  return enums;
}

function withEnums(title: string, schema: Schema): Schema {
  if (!schema.properties) return schema;
  const type = title
    .replace('io.k8s.api.', 'k8sio_api_')
    .replace(/^io\.k8s\..*pkg\.apis\./, 'pkg_apis_')
    .replaceAll('.', '_');
  const properties = Object.entries(schema.properties).map(([name, property]) => {
    const known = enumValues.get(`${type} ${name}`);
    if (!known) return [name, property];
    const constraint = { enum: known };
    const { items, additionalProperties } = property;
    return [
      name,
      {
        ...property,
        ...(items
          ? { items: { ...items, ...constraint } }
          : additionalProperties
            ? { additionalProperties: { ...additionalProperties, ...constraint } }
            : constraint),
      },
    ];
  });
  return { ...schema, properties: Object.fromEntries(properties) };
}
