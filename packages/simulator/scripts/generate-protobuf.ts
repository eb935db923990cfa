/**
 * Writes src/api/protobuf/generated/message-tables.ts: the messages of the API's published protobuf schema, and the
 * Go struct tags that decide which fields are written.
 *
 *     npm run generate:protobuf -- FOLDER
 *
 * FOLDER holds the sources of k8s.io/api, apiextensions-apiserver, apimachinery and kube-aggregator as `api@v0.36.4` and
 * so on, as `go mod download` leaves them.
 */

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { KUBERNETES_VERSION } from '../src/api/kubernetes-version.ts';

/** The version of the k8s.io Go modules: v0.36.4 for Kubernetes 1.36.4. */
const MODULE_VERSION = KUBERNETES_VERSION.replace('1', 'v0');

/** The source folders of the Go packages to convert, by the short name that the generated tables use. */
const packages: Readonly<Record<string, string | readonly string[]>> = {
  runtime: `apimachinery@${MODULE_VERSION}/pkg/runtime`,
  intstr: `apimachinery@${MODULE_VERSION}/pkg/util/intstr`,
  resource: [`apimachinery@${MODULE_VERSION}/pkg/api/resource`, `api@${MODULE_VERSION}/resource/v1`],
  meta: `apimachinery@${MODULE_VERSION}/pkg/apis/meta/v1`,
  core: `api@${MODULE_VERSION}/core/v1`,
  admissionregistration: `api@${MODULE_VERSION}/admissionregistration/v1`,
  apiextensions: `apiextensions-apiserver@${MODULE_VERSION}/pkg/apis/apiextensions/v1`,
  apiregistration: `kube-aggregator@${MODULE_VERSION}/pkg/apis/apiregistration/v1`,
  apps: `api@${MODULE_VERSION}/apps/v1`,
  authentication: `api@${MODULE_VERSION}/authentication/v1`,
  authorization: `api@${MODULE_VERSION}/authorization/v1`,
  autoscaling: `api@${MODULE_VERSION}/autoscaling/v1`,
  autoscalingv2: `api@${MODULE_VERSION}/autoscaling/v2`,
  batch: `api@${MODULE_VERSION}/batch/v1`,
  certificates: `api@${MODULE_VERSION}/certificates/v1`,
  coordination: `api@${MODULE_VERSION}/coordination/v1`,
  discovery: `api@${MODULE_VERSION}/discovery/v1`,
  events: `api@${MODULE_VERSION}/events/v1`,
  flowcontrol: `api@${MODULE_VERSION}/flowcontrol/v1`,
  networking: `api@${MODULE_VERSION}/networking/v1`,
  node: `api@${MODULE_VERSION}/node/v1`,
  policy: `api@${MODULE_VERSION}/policy/v1`,
  rbac: `api@${MODULE_VERSION}/rbac/v1`,
  scheduling: `api@${MODULE_VERSION}/scheduling/v1`,
  storage: `api@${MODULE_VERSION}/storage/v1`,
};

const scalars = new Set(['string', 'bytes', 'bool', 'int32', 'int64', 'double']);

/** A field's properties, read from its Go type and its `json` tag. */
interface GoField {
  readonly json: string;
  readonly embedded: boolean;
  readonly pointer: boolean;
  /** Whether the field is written even when it's empty (no `omitempty`). */
  readonly always: boolean;
  readonly omitZero: boolean;
}

const [folder] = process.argv.slice(2);
if (!folder) {
  console.error('name the folder of the sources: npm run generate:protobuf -- FOLDER');
  process.exit(2);
}

const tables: string[] = [];
for (const [name, paths] of Object.entries(packages)) {
  const lines = [paths].flat().flatMap((path) => messagesOf(name, join(folder, path)));
  tables.push(`  ${name}: \`${lines.join('\n')}\`,`);
  console.log(`${name}: ${lines.length} messages`);
}
writeFileSync(
  new URL('../src/api/protobuf/generated/message-tables.ts', import.meta.url),
  `/** Written by scripts/generate-protobuf.ts from the generated.proto files of k8s.io/api and k8s.io/apimachinery ${MODULE_VERSION}; do not edit. Read by messages.ts. */\n` +
    `export const messageTables: Readonly<Record<string, string>> = {\n${tables.join('\n')}\n};\n`,
);

/** Returns one table line for each protobuf message in a package. */
function messagesOf(name: string, path: string): string[] {
  const schema = readFileSync(join(path, 'generated.proto'), 'utf8').replace(/^\s*\/\/.*$/gm, '');
  const sources = readGoSources(path);
  const structs = parseGoStructs(sources);
  return [...schema.matchAll(/^message (\w+) \{\n([\s\S]*?)^\}/gm)].map(([, message = '', body = '']) =>
    [message, ...fieldsOf(name, message, body, structs.get(message) ?? listFields(message, sources))].join(
      ' ',
    ),
  );
}

/** Encodes each field as `name=number:type` plus the flags that messages.ts explains, sorted by number. */
function fieldsOf(
  from: string,
  message: string,
  body: string,
  struct: ReadonlyMap<number, GoField> | undefined,
): string[] {
  const fields = [
    ...body.matchAll(/^ {2}(?:(optional|repeated) ([\w.]+)|map<string, ([\w.]+)>) (\w+) = (\d+)/gm),
  ];
  const rows = fields.map(([, label, single, inMap, name = '', digits = '']) => {
    const number = Number(digits);
    const go = struct?.get(number);
    if (struct && !go)
      throw new Error(`${from}.${message}: the Go struct has no field of the number ${number}`);
    const type = typeName(from, (single ?? inMap) as string);
    const prefix = label === 'repeated' ? '[]' : inMap ? '{}' : '';
    const marks = [
      go?.embedded ? '+' : '',
      go?.pointer ? '?' : '',
      go?.always ? '!' : '',
      go?.omitZero ? '-' : '',
    ].join('');
    // Prefer the JSON name, because the .proto file can differ: it has `Webhooks` for `webhooks`.
    const fieldName = go?.json || name;
    const typed = type === 'string' ? prefix && `:${prefix}` : `:${prefix}${type}`;
    return { number, text: `${fieldName}=${number}${typed}${marks}` };
  });
  return rows.sort((a, b) => a.number - b.number).map(({ text }) => text);
}

/**
 * Shortens a type's name: `Container` within the package `from`, or `meta.ObjectMeta` for another package.
 */
function typeName(from: string, type: string): string {
  if (!type.includes('.')) {
    if (!scalars.has(type) && /^[a-z]/.test(type))
      throw new Error(`${type}: no scalar that the encoder knows`);
    return type;
  }
  const parts = type.split('.');
  const shortName = parts.pop() as string;
  const path = parts.filter(
    (part) => !['', 'k8s', 'io', 'pkg', 'apis', 'api', 'util', 'apimachinery', 'v1'].includes(part),
  );
  const name = path.at(-1) ?? from;
  if (!packages[name]) throw new Error(`${type}: no package of the tables`);
  return name === from ? shortName : `${name}.${shortName}`;
}

function readGoSources(path: string): string[] {
  const files = readdirSync(path).filter((file) => file.endsWith('.go') && !file.includes('generated'));
  return files.map((file) => readFileSync(join(path, file), 'utf8'));
}

/** Returns the single field of the message that wraps a named slice, such as `type Verbs []string`. */
function listFields(message: string, sources: readonly string[]): Map<number, GoField> | undefined {
  const isList = sources.some((source) => new RegExp(`^type ${message} \\[\\]`, 'm').test(source));
  const list = { json: '', embedded: true, pointer: false, always: false, omitZero: false };
  return isList ? new Map([[1, list]]) : undefined;
}

/** Parses Go sources into each struct's fields, keyed by protobuf field number. */
function parseGoStructs(sources: readonly string[]): Map<string, Map<number, GoField>> {
  const structs = new Map<string, Map<number, GoField>>();
  for (const source of sources) {
    for (const [, name = '', body = ''] of source.matchAll(/^type (\w+) struct \{\n([\s\S]*?)^\}/gm)) {
      const fields = new Map<number, GoField>();
      for (const [, type = '', tag = ''] of body.matchAll(/^\t(?:\w+ +)?(\S+)\s+`(.*)`/gm)) {
        const number = /protobuf:"\w+,(\d+)/.exec(tag)?.[1];
        if (number === undefined) continue;
        const [tagName = '', ...options] = (/json:"([^"]*)"/.exec(tag)?.[1] ?? '-').split(',');
        const json = tagName === '-' ? '' : tagName;
        fields.set(Number(number), {
          json,
          embedded: options.includes('inline'),
          pointer: type.startsWith('*'),
          always: json !== '' && !options.includes('omitempty'),
          omitZero: options.includes('omitzero'),
        });
      }
      if (fields.size > 0) structs.set(name, fields);
    }
  }
  return structs;
}
