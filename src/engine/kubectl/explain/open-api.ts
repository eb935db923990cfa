/**
 * Reads an OpenAPI document as `kubectl explain` shows it: a type's description and its fields.
 * Source: k8s.io/kubectl/pkg/explain/v2/templates/plaintext.tmpl.
 */

import { ownValue } from '../../api/own-value.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';

interface Schema {
  readonly $ref?: string;
  readonly type?: string;
  readonly description?: string;
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly required?: readonly string[];
  readonly items?: Schema;
  readonly additionalProperties?: Schema | boolean;
  readonly allOf?: readonly Schema[];
  readonly enum?: readonly unknown[];
  readonly externalDocs?: { readonly description?: string; readonly url?: string };
  readonly 'x-kubernetes-group-version-kind'?: readonly GroupVersionKind[];
}

interface GroupVersionKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
}

interface Operation {
  readonly 'x-kubernetes-group-version-kind'?: GroupVersionKind;
}

export interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

/** Columns of a description, and how much of that an indentation takes. */
const WIDTH = 76;
/** How many values a list of fields shows of an enum. */
const VALUES_MAX = 4;

/** The kind, and then what there is to say about it or a field. A field that isn't there is a CommandError. */
export function* explained(
  document: OpenApiDocument,
  { path, plural }: { readonly path: string; readonly plural: string },
  { fields, isRecursive }: { readonly fields: readonly string[]; readonly isRecursive: boolean },
): Generator<string> {
  const own = [path, `${path}/namespaces/{namespace}`].flatMap((prefix) => [
    `${prefix}/${plural}`,
    `${prefix}/${plural}/{name}`,
  ]);
  const kind = own
    .flatMap((each) =>
      ['get', 'post', 'put', 'patch', 'delete'].map((method) => document.paths[each]?.[method]),
    )
    .map((operation) => operation?.['x-kubernetes-group-version-kind'])
    .find(Boolean);
  if (!kind)
    throw new CommandError(
      `GVR (${path.replace(/^\/api(s\/)?/, '')}, Resource=${plural}) not found in OpenAPI schema`,
    );
  const schema = Object.values(document.components?.schemas ?? {}).find((each) =>
    each['x-kubernetes-group-version-kind']?.some(
      (one) => one.group === kind.group && one.version === kind.version && one.kind === kind.kind,
    ),
  );
  if (!schema) throw new CommandError(`GVK ${kind.kind} not found in OpenAPI schema`);
  const group = kind.group ? `GROUP:      ${kind.group}\n` : '';
  yield `${group}KIND:       ${kind.kind}\nVERSION:    ${kind.version}\n\n`;
  yield `${new Reader(document).output(schema, fields, isRecursive)}\n`;
}

interface Listing {
  readonly level: number;
  readonly isRecursive: boolean;
  /** The enclosing types, so that a type that contains itself is only expanded once. */
  readonly above: readonly Schema[];
}

class Reader {
  readonly #schemas: Readonly<Record<string, Schema>>;

  constructor({ components }: OpenApiDocument) {
    this.#schemas = components?.schemas ?? {};
  }

  output(schema: Schema, path: readonly string[], isRecursive: boolean): string {
    const found = this.#field(schema, path);
    if (!found) throw new CommandError(`field ${quote(path.at(-1) ?? '')} does not exist`);
    const title =
      path.length > 0 ? `FIELD: ${path.at(-1)} <${this.#typeName(found)}>\n${enumList(found)}\n\n` : '';
    const resolved = this.#resolved(found);
    const description = indented(wrapped(this.#description(found) || '<empty>', WIDTH), 4);
    const fields = this.#fields(found, { level: 1, isRecursive, above: [] });
    return `${title}DESCRIPTION:\n${description}\n${externalDocs(resolved, 0)}${fields && `FIELDS:\n${fields}`}`;
  }

  #resolved(schema: Schema): Schema {
    return this.#schemas[schema.$ref?.split('/').at(-1) ?? ''] ?? schema;
  }

  /** What a schema is a list, a map or another name of. */
  #inner(schema: Schema): readonly Schema[] {
    const { items, additionalProperties, allOf = [] } = schema;
    return [...allOf, items ?? false, additionalProperties].filter((inner) => typeof inner === 'object');
  }

  #field(schema: Schema, path: readonly string[], above: readonly Schema[] = []): Schema | undefined {
    const [name, ...rest] = path;
    if (name === undefined) return schema;
    const resolved = this.#resolved(schema);
    if (above.includes(resolved)) return undefined;
    const property = ownValue(resolved.properties ?? {}, name);
    if (property) return this.#field(property, rest);
    for (const inner of this.#inner(resolved)) {
      const found = this.#field(inner, path, [...above, resolved]);
      if (found) return found;
    }
    return undefined;
  }

  #description(schema: Schema): string {
    const resolved = this.#resolved(schema);
    const own = resolved.description ? `${resolved.description}\n` : '';
    const inner = this.#inner(resolved)
      .map((each) => this.#description(each))
      .join('');
    // Our server gives some fields their type's description.
    return own === inner ? own : own + inner;
  }

  /** `string`, `[]Container`, `map[string]string`. */
  #typeName(schema: Schema): string {
    const { items, additionalProperties, allOf, properties, $ref, type } = schema;
    if (items) return `[]${this.#typeName(items)}`;
    if (typeof additionalProperties === 'object') return `map[string]${this.#typeName(additionalProperties)}`;
    const [only] = allOf ?? [];
    if (only && !properties && allOf?.length === 1) return this.#typeName(only);
    if ($ref) {
      const referred = this.#resolved(schema);
      return referred.type && referred.type !== 'object'
        ? referred.type
        : ($ref.split(/[./]/).at(-1) ?? 'Object');
    }
    return !type || type === 'object' ? 'Object' : type;
  }

  #fields(schema: Schema, options: Listing): string {
    const { level, isRecursive, above } = options;
    const resolved = this.#resolved(schema);
    if (schema.$ref && above.includes(resolved)) return '';
    const within = { ...options, above: schema.$ref ? [...above, resolved] : above };
    const own = Object.entries(resolved.properties ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, property]) => {
        const required = resolved.required?.includes(name) ?? false;
        const line = this.#fieldLines(name, property, required, options);
        return isRecursive ? line + this.#fields(property, { ...within, level: level + 1 }) : line;
      });
    return [...own, ...this.#inner(resolved).map((inner) => this.#fields(inner, within))].join('');
  }

  #fieldLines(name: string, schema: Schema, required: boolean, { level, isRecursive }: Listing): string {
    const indent = level * 2;
    const title = `${' '.repeat(indent)}${name}\t<${this.#typeName(schema)}>${required ? ' -required-' : ''}`;
    const line = `${title}${enumSummary(schema, indent)}\n`;
    if (isRecursive) return line;
    const description = wrapped(schema.description || '<no description>', WIDTH + 2 - indent);
    return `${line}${indented(description, indent + 2)}\n${externalDocs(schema, indent + 2)}\n`;
  }
}

const enumValue = (value: unknown): string => (value === '' ? '""' : String(value));

const enumList = ({ enum: values }: Schema): string =>
  values ? `ENUM:${values.map((value) => `\n    ${enumValue(value)}`).join('')}` : '';

function enumSummary({ enum: values }: Schema, indent: number): string {
  if (!values) return '';
  const more = values.length > VALUES_MAX ? ', ....' : '';
  return `\n${' '.repeat(indent)}enum: ${values.slice(0, VALUES_MAX).map(enumValue).join(', ')}${more}`;
}

function externalDocs({ externalDocs: docs }: Schema, indent: number): string {
  if (!docs) return '';
  const lines = [
    ...(docs.description ? [wrapped(docs.description, WIDTH - indent)] : []),
    ...(docs.url ? [`URL: ${docs.url}`] : []),
  ];
  return `\n${indented('EXTERNAL DOCS:', indent)}\n${lines.map((line) => `${indented(line, indent + 4)}\n`).join('')}`;
}

const indented = (text: string, amount: number): string => text.replace(/^/gm, ' '.repeat(amount));

/** Breaks lines at spaces; a longer word stays whole. */
function wrapped(text: string, width: number): string {
  return text
    .split('\n')
    .map((line) => {
      let [done, current, spaces] = ['', 0, ''];
      for (const part of line.match(/\s+|\S+/g) ?? []) {
        if (/^\s/.test(part)) {
          spaces = part;
          continue;
        }
        const isNew = current > 0 && current + spaces.length + part.length > width;
        done += isNew ? `\n${part}` : spaces + part;
        current = (isNew ? 0 : current + spaces.length) + part.length;
        spaces = '';
      }
      return done;
    })
    .join('\n');
}
