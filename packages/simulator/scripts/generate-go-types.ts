/**
 * Writes src/api/go-types/generated: tables of the fields of the API's Go structs. The engine uses
 * them to decode, print and patch objects.
 *
 *     npm run generate:go-types -- FOLDER
 *
 * FOLDER holds the sources of k8s.io/api, apiextensions-apiserver, apimachinery, client-go, kube-aggregator and
 * kubernetes as `api@v0.36.4`, …, `kube-aggregator@v0.36.4` and `kubernetes@v1.36.4`, as `go mod download` leaves them.
 */

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KUBERNETES_VERSION } from '../src/api/kubernetes-version.ts';

/** The version of the k8s.io Go modules: v0.36.4 for Kubernetes 1.36.4. */
const MODULE_VERSION = KUBERNETES_VERSION.replace('1', 'v0');

/** The Go packages to convert, each with its output file, short name and source path. */
const packages = [
  { file: 'meta-v1', name: 'meta', path: `apimachinery@${MODULE_VERSION}/pkg/apis/meta/v1/types.go` },
  { file: 'core-v1', name: 'core', path: `api@${MODULE_VERSION}/core/v1/types.go` },
  {
    file: 'admissionregistration-v1',
    name: 'admissionregistration',
    path: `api@${MODULE_VERSION}/admissionregistration/v1/types.go`,
  },
  { file: 'apps-v1', name: 'apps', path: `api@${MODULE_VERSION}/apps/v1/types.go` },
  {
    file: 'apiextensions-v1',
    name: 'apiextensions',
    path: `apiextensions-apiserver@${MODULE_VERSION}/pkg/apis/apiextensions/v1/types.go`,
  },
  {
    file: 'apiregistration-v1',
    name: 'apiregistration',
    path: `kube-aggregator@${MODULE_VERSION}/pkg/apis/apiregistration/v1/types.go`,
  },
  {
    file: 'authentication-v1',
    name: 'authentication',
    path: `api@${MODULE_VERSION}/authentication/v1/types.go`,
  },
  {
    file: 'authorization-v1',
    name: 'authorization',
    path: `api@${MODULE_VERSION}/authorization/v1/types.go`,
  },
  { file: 'autoscaling-v1', name: 'autoscaling', path: `api@${MODULE_VERSION}/autoscaling/v1/types.go` },
  { file: 'autoscaling-v2', name: 'autoscalingv2', path: `api@${MODULE_VERSION}/autoscaling/v2/types.go` },
  { file: 'batch-v1', name: 'batch', path: `api@${MODULE_VERSION}/batch/v1/types.go` },
  { file: 'certificates-v1', name: 'certificates', path: `api@${MODULE_VERSION}/certificates/v1/types.go` },
  {
    file: 'clientcmd-v1',
    name: 'clientcmd',
    path: `client-go@${MODULE_VERSION}/tools/clientcmd/api/v1/types.go`,
  },
  { file: 'coordination-v1', name: 'coordination', path: `api@${MODULE_VERSION}/coordination/v1/types.go` },
  { file: 'discovery-v1', name: 'discovery', path: `api@${MODULE_VERSION}/discovery/v1/types.go` },
  { file: 'events-v1', name: 'events', path: `api@${MODULE_VERSION}/events/v1/types.go` },
  { file: 'flowcontrol-v1', name: 'flowcontrol', path: `api@${MODULE_VERSION}/flowcontrol/v1/types.go` },
  { file: 'networking-v1', name: 'networking', path: `api@${MODULE_VERSION}/networking/v1/types.go` },
  { file: 'node-v1', name: 'node', path: `api@${MODULE_VERSION}/node/v1/types.go` },
  { file: 'policy-v1', name: 'policy', path: `api@${MODULE_VERSION}/policy/v1/types.go` },
  { file: 'rbac-v1', name: 'rbac', path: `api@${MODULE_VERSION}/rbac/v1/types.go` },
  { file: 'resource-v1', name: 'resource', path: `api@${MODULE_VERSION}/resource/v1/types.go` },
  { file: 'scheduling-v1', name: 'scheduling', path: `api@${MODULE_VERSION}/scheduling/v1/types.go` },
  { file: 'storage-v1', name: 'storage', path: `api@${MODULE_VERSION}/storage/v1/types.go` },
] as const;

/** Types with a custom JSON encoding, such as "a schema or a boolean". They're treated as raw JSON. */
const customJsonTypes = [
  'JSON',
  'JSONSchemaPropsOrArray',
  'JSONSchemaPropsOrBool',
  'JSONSchemaPropsOrStringArray',
];

const [folder] = process.argv.slice(2);
if (!folder) {
  console.error('name the folder of the sources: npm run generate:go-types -- FOLDER');
  process.exit(2);
}

/** Maps Go import aliases to the short package names in the generated tables. */
const imports: Readonly<Record<string, string>> = {
  metav1: 'meta',
  v1: 'core',
  apiv1: 'core',
  corev1: 'core',
  api: 'core',
};

for (const { file, name, path } of packages) {
  const types = parseTypes(readFileSync(join(folder, path), 'utf8'));
  if (name === 'apiextensions') {
    const schema = readFileSync(join(folder, path.replace('types.go', 'types_jsonschema.go')), 'utf8');
    for (const [type, line] of parseTypes(schema)) types.set(type, line);
    for (const type of customJsonTypes) types.set(type, `${type}=runtime.RawExtension`);
  }
  const lines = [...types.values()].filter((line) => !line.includes(' metadata:meta.ListMeta '));
  const out = new URL(`../src/api/go-types/generated/${file}.ts`, import.meta.url);
  const variable = file.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase());
  writeFileSync(
    out,
    `/** Written by scripts/generate-go-types.ts from k8s.io/${path.replace('@', ' ')}; do not edit. Read by go-types.ts. */\n` +
      `export const ${variable} = \`package ${name}\n${lines.join('\n')}\n\`;\n`,
  );
  console.log(`${file}: ${lines.length} types`);
}

writeInternal();

/**
 * Writes the API server's internal structs, such as its PodSpec, which error messages quote. A field is
 * written as `GoName=jsonName` if the two names differ in more than the first letter's case.
 */
function writeInternal(): void {
  const internal = readFileSync(
    join(folder as string, `kubernetes@v${KUBERNETES_VERSION}/pkg/apis/core/types.go`),
    'utf8',
  );
  const external = readFileSync(join(folder as string, `api@${MODULE_VERSION}/core/v1/types.go`), 'utf8');
  const [internalStructs, externalStructs] = [parseStructs(internal), parseStructs(external)];
  const lines = new Map<string, string>();
  const queue = [
    'PodSpec',
    'PodResourceClaim',
    'PersistentVolumeSource',
    'VolumeNodeAffinity',
    'PersistentVolumeClaim',
    'PersistentVolumeSpec',
  ];
  for (let name = queue.shift(); name !== undefined; name = queue.shift()) {
    if (lines.has(name)) continue;
    const jsonNames = new Map(externalStructs.get(name)?.map((field) => [field.name, field.json]));
    const fields = (internalStructs.get(name) ?? []).map((field) => {
      const type = internalType(field.type, internalStructs, internal);
      const inner = type.replace(/^(\*|\[\])/, '');
      if (internalStructs.has(inner)) queue.push(inner);
      if (field.name === '') return `+${type}`;
      const usual = field.name.charAt(0).toLowerCase() + field.name.slice(1);
      const jsonName = jsonNames.get(field.name) ?? usual;
      return `${field.name}${jsonName === usual ? '' : `=${jsonName}`}${type && `:${type}`}`;
    });
    lines.set(name, `${name} ${fields.join(' ')}`);
  }
  const out = new URL('../src/api/go-types/generated/core-internal.ts', import.meta.url);
  writeFileSync(
    out,
    `/** Written by scripts/generate-go-types.ts from pkg/apis/core/types.go of Kubernetes ${KUBERNETES_VERSION}; do not edit. */\n` +
      `export const coreInternal = \`${[...lines.values()].join('\n')}\n\`;\n`,
  );
  console.log(`core-internal: ${lines.size} types`);
}

interface GoSourceField {
  /** The field's Go name, or an empty string for an embedded struct. */
  name: string;
  type: string;
  json: string;
}

function parseStructs(source: string): Map<string, GoSourceField[]> {
  const structs = new Map<string, GoSourceField[]>();
  for (const [, name = '', body = ''] of source.matchAll(/^type (\w+) struct \{\n([\s\S]*?)^\}/gm)) {
    const fields: GoSourceField[] = [];
    for (const [, first = '', second, tag = ''] of body.matchAll(
      /^\t(\w[\w.]*|\*\w[\w.]*)(?: +([\w.*[\]]+))?(?:\s+`(.*)`)?(?:\s*\/\/.*)?$/gm,
    )) {
      const jsonName = /json:"([^",]*)/.exec(tag)?.[1] ?? '';
      fields.push({ name: second ? first : '', type: second ?? first, json: jsonName });
    }
    structs.set(name, fields);
  }
  return structs;
}

/**
 * Abbreviates a Go type. Structs keep their name (`T`, `*T`, `[]T`). Other types keep only what determines
 * their zero value: `int`, `bool`, `Quantity`, `*`, `[]`, `map`, or an empty string for `string`.
 */
function internalType(type: string, structs: ReadonlyMap<string, unknown>, source: string): string {
  if (type.startsWith('map[')) return 'map';
  const prefix = /^(\*|\[\])/.exec(type)?.[0] ?? '';
  const bare = type.slice(prefix.length);
  if (bare.startsWith('metav1.')) return `${prefix}meta.${bare.slice(7)}`;
  if (structs.has(bare)) return `${prefix}${bare}`;
  if (prefix) return prefix;
  if (bare === 'resource.Quantity') return 'Quantity';
  if (bare === 'intstr.IntOrString' || /^int/.test(bare)) return 'int';
  if (bare === 'bool') return 'bool';
  const named = new RegExp(`^type ${bare} (\\S+)`, 'm').exec(source)?.[1];
  return named && named !== 'string' ? internalType(named, structs, source) : '';
}

/** Parses a Go file into one table line per struct or named type, keyed by the type's name. */
function parseTypes(source: string): Map<string, string> {
  const types = new Map<string, string>();
  const lines = source.split('\n');
  const keys = new Set([...source.matchAll(/\+listMapKey=(\w+)/g)].map(([, key]) => key as string));
  for (let index = 0; index < lines.length; index++) {
    const line = lines[index] as string;
    const named = /^type (\w+) (?:= )?(?!struct|interface|func)(\S+)/.exec(line);
    if (named) types.set(named[1] as string, `${named[1]}=${typeName(named[2] as string)}`);
    const empty = /^type (\w+) struct\s*\{\}$/.exec(line);
    if (empty) types.set(empty[1] as string, `${empty[1]} `);
    const struct = /^type (\w+) struct \{$/.exec(line);
    if (!struct) continue;
    const name = struct[1] as string;
    const fields: string[] = [];
    let markers = markersBefore(lines, index);
    const granular = !markers.includes('structType=atomic');
    markers = [];
    for (index++; lines[index] !== '}'; index++) {
      const text = (lines[index] as string).trim();
      if (text.startsWith('// +')) markers.push(text.slice(4));
      const field = encodeField(text, markers, keys);
      if (field) fields.push(field);
      if (!text.startsWith('//')) markers = [];
    }
    types.set(name, `${name}${granular ? '' : '%'} ${fields.join(' ')}`);
  }
  return types;
}

function markersBefore(lines: readonly string[], index: number): string[] {
  const markers: string[] = [];
  for (let at = index - 1; (lines[at] ?? '').startsWith('//'); at--) {
    const line = lines[at] as string;
    if (line.startsWith('// +')) markers.push(line.slice(4));
  }
  return markers;
}

/**
 * Encodes a struct field as `name:type` plus the flags that go-types.ts explains. Includes the default value
 * only if the field is a list's key.
 */
function encodeField(
  text: string,
  markers: readonly string[],
  listKeys: ReadonlySet<string>,
): string | undefined {
  const parts = /^(?:(\w+)\s+)?([\w.*[\]]+)\s+`(.*)`/.exec(text);
  const tag = parts ? /json:"([^"]*)"/.exec(parts[3] as string)?.[1] : undefined;
  if (!parts || tag === undefined || tag === '-') return undefined;
  const type = typeName(parts[2] as string);
  const [jsonName = '', ...options] = tag.split(',');
  if (options.includes('inline') || jsonName === '') return `+${type}`;
  const patch = /patchStrategy:"([^"]*)"/.exec(parts[3] as string)?.[1]?.split(',') ?? [];
  const mergeKey = /patchMergeKey:"([^"]*)"/.exec(parts[3] as string)?.[1] ?? '';
  const listType = markerValue(markers, 'listType');
  const keys = markers.filter((marker) => marker.startsWith('listMapKey=')).map((marker) => marker.slice(11));
  const relations = ['mapType', 'structType'].map((name) => markerValue(markers, name));
  // A list without keys is atomic by default, so only flag one that has a merge patch strategy.
  const atomic = relations.includes('atomic') || (listType === 'atomic' && patch.includes('merge'));
  const initial = listKeys.has(jsonName) && markerValue(markers, 'default')?.replaceAll('"', '');
  return [
    jsonName,
    type === 'string' ? '' : `:${type}`,
    options.includes('omitempty') ? '' : '!',
    options.includes('omitzero') ? '0' : '',
    patch.includes('merge') ? `~${mergeKey}` : '',
    patch.includes('retainKeys') ? '^' : '',
    listType === 'map' ? `#${keys.join(',')}` : listType === 'set' ? '#' : '',
    atomic ? '%' : relations.includes('granular') ? '&' : '',
    initial ? `@${initial}` : '',
  ].join('');
}

function markerValue(markers: readonly string[], name: string): string | undefined {
  return markers.find((marker) => marker.startsWith(`${name}=`))?.slice(name.length + 1);
}

/** Replaces import aliases in a type: `metav1.Time` becomes `meta.Time`. */
function typeName(type: string): string {
  return type.replace(/\b(\w+)\./g, (_, alias: string) => `${imports[alias] ?? alias}.`);
}
