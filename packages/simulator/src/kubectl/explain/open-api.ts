/**
 * Formats a type's description and fields from an OpenAPI v3 document, for `kubectl explain`.
 * Source: k8s.io/kubectl/pkg/explain/v2/templates/plaintext.tmpl.
 */

import type { GroupVersionKind } from '../../api/group-version.ts';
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

interface Operation {
  readonly 'x-kubernetes-group-version-kind'?: GroupVersionKind;
}

export interface OpenApiDocument {
  readonly paths: Readonly<Record<string, Readonly<Record<string, Operation>>>>;
  readonly components?: { readonly schemas?: Readonly<Record<string, Schema>> };
}

/** The width at which a description wraps: 80 columns, minus an indent of 4. */
const WIDTH = 76;
/** The maximum number of enum values shown for each field in a list of fields. */
const VALUES_MAX = 4;

/**
 * Yields the KIND and VERSION header, and then the description of the type or field. An unknown field throws
 * a CommandError after the header.
 */
export function* explainResource(
  document: OpenApiDocument,
  { path, plural }: { readonly path: string; readonly plural: string },
  { fields, isRecursive }: { readonly fields: readonly string[]; readonly isRecursive: boolean },
): Generator<string> {
  const resourcePaths = [path, `${path}/namespaces/{namespace}`].flatMap((prefix) => [
    `${prefix}/${plural}`,
    `${prefix}/${plural}/{name}`,
  ]);
  const kind = resourcePaths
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
  yield `${new SchemaFormatter(document).output(schema, fields, isRecursive)}\n`;
}

interface Listing {
  readonly level: number;
  readonly isRecursive: boolean;
  /** The enclosing types, so that a type that contains itself is only expanded once. */
  readonly above: readonly Schema[];
}

class SchemaFormatter {
  readonly #schemas: Readonly<Record<string, Schema>>;

  constructor({ components }: OpenApiDocument) {
    this.#schemas = components?.schemas ?? {};
  }

  output(schema: Schema, path: readonly string[], isRecursive: boolean): string {
    const field = this.#findField(schema, path);
    if (!field) throw new CommandError(`field ${quote(path.at(-1) ?? '')} does not exist`);
    const title =
      path.length > 0 ? `FIELD: ${path.at(-1)} <${this.#typeName(field)}>\n${enumList(field)}\n\n` : '';
    const resolved = this.#resolved(field);
    const description = indented(wrapText(this.#description(field) || '<empty>', WIDTH), 4);
    const fields = this.#formatFields(field, { level: 1, isRecursive, above: [] });
    return `${title}DESCRIPTION:\n${description}\n${externalDocs(resolved, 0)}${fields && `FIELDS:\n${fields}`}`;
  }

  #resolved(schema: Schema): Schema {
    return this.#schemas[schema.$ref?.split('/').at(-1) ?? ''] ?? schema;
  }

  /** Returns the schemas that this one wraps: its `allOf` entries, list items and map values. */
  #inner(schema: Schema): readonly Schema[] {
    const { items, additionalProperties, allOf = [] } = schema;
    return [...allOf, items ?? false, additionalProperties].filter((inner) => typeof inner === 'object');
  }

  #findField(schema: Schema, path: readonly string[], above: readonly Schema[] = []): Schema | undefined {
    const [name, ...rest] = path;
    if (name === undefined) return schema;
    const resolved = this.#resolved(schema);
    if (above.includes(resolved)) return undefined;
    const property = ownValue(resolved.properties ?? {}, name);
    if (property) return this.#findField(property, rest);
    for (const inner of this.#inner(resolved)) {
      const field = this.#findField(inner, path, [...above, resolved]);
      if (field) return field;
    }
    return undefined;
  }

  #description(schema: Schema): string {
    const resolved = this.#resolved(schema);
    const own = resolved.description ? `${resolved.description}\n` : '';
    const inner = this.#inner(resolved)
      .map((each) => this.#description(each))
      .join('');
    // Our server copies a type's description to some of the fields of that type. Don't print it twice.
    return own === inner ? own : own + inner;
  }

  /** Formats a type's name, such as `string`, `[]Container` or `map[string]string`. */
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

  #formatFields(schema: Schema, options: Listing): string {
    const { level, isRecursive, above } = options;
    const resolved = this.#resolved(schema);
    if (schema.$ref && above.includes(resolved)) return '';
    const within = { ...options, above: schema.$ref ? [...above, resolved] : above };
    const own = Object.entries(resolved.properties ?? {})
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(([name, property]) => {
        const required = resolved.required?.includes(name) ?? false;
        const line = this.#fieldLines(name, property, required, options);
        return isRecursive ? line + this.#formatFields(property, { ...within, level: level + 1 }) : line;
      });
    return [...own, ...this.#inner(resolved).map((inner) => this.#formatFields(inner, within))].join('');
  }

  #fieldLines(name: string, schema: Schema, required: boolean, { level, isRecursive }: Listing): string {
    const indent = level * 2;
    const title = `${' '.repeat(indent)}${name}\t<${this.#typeName(schema)}>${required ? ' -required-' : ''}`;
    const line = `${title}${enumSummary(schema, indent)}\n`;
    if (isRecursive) return line;
    const description = wrapText(schema.description || '<no description>', WIDTH + 2 - indent);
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
    ...(docs.description ? [wrapText(docs.description, WIDTH - indent)] : []),
    ...(docs.url ? [`URL: ${docs.url}`] : []),
  ];
  return `\n${indented('EXTERNAL DOCS:', indent)}\n${lines.map((line) => `${indented(line, indent + 4)}\n`).join('')}`;
}

const indented = (text: string, amount: number): string => text.replace(/^/gm, ' '.repeat(amount));

/** Word-wraps text at `width`. A word that's longer than a line isn't split. */
function wrapText(text: string, width: number): string {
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
