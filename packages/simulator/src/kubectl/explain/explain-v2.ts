/**
 * The older format of `kubectl explain`, for `--output=plaintext-openapiv2` and for servers without OpenAPI 3.
 * Source: k8s.io/kubectl/pkg/explain, model_printer.go and formatter.go.
 */
import { utf8 } from '../../api/encoding/utf8.ts';
import { quote } from '../command-line/flags.ts';
import { CommandError } from '../errors/errors.ts';
import { Definitions, type OpenApiV2Schema } from './open-api-v2.ts';

interface Question {
  readonly apiVersion: string;
  readonly kind: string;
  readonly fields: readonly string[];
  readonly isRecursive: boolean;
}

const WIDTH = 80;
const FIELD_INDENT = 3;
const TEXT_INDENT = 5;

/** Returns the text that explains a kind or field. Throws a CommandError if the document doesn't have it. */
export function explainWithOpenApiV2(document: unknown, question: Question): string {
  const { apiVersion, kind, fields, isRecursive } = question;
  const definitions = new Definitions(document);
  const root = definitions.schema(definitions.nameOf(apiVersion, kind) ?? '');
  if (!root) {
    const groupVersion = apiVersion.includes('/') ? apiVersion : `/${apiVersion}`;
    throw new CommandError(`couldn't find resource for ${quote(`${groupVersion}, Kind=${kind}`)}`);
  }
  const schema = fields.reduce((parent, name) => fieldOf(definitions, parent, name), root);
  const layers = layersOf(definitions, schema);
  const { properties, type } = layers.at(-1) ?? schema;
  const title = `${fields.at(-1)} <${typeName(layers)}>`;
  const lines = [`KIND:     ${kind}`, `VERSION:  ${apiVersion}`, ''];
  if (properties && fields.length > 0) lines.push(`RESOURCE: ${title}`, '');
  if (!properties && type) lines.push(`FIELD:    ${title}`, '');
  const description = layers.flatMap(({ description: text }, index) =>
    text && text !== layers[index - 1]?.description ? [...(index > 0 ? [''] : []), ...wrapText(text)] : [],
  );
  lines.push('DESCRIPTION:', ...(description.length > 0 ? description : wrapText('<empty>')));
  if (properties)
    lines.push('', 'FIELDS:', ...(isRecursive ? fieldTree : fieldList)(definitions, layers.at(-1) ?? schema));
  return `${lines.join('\n')}\n`;
}

/**
 * Follows references, list items and map values down to an object or a scalar. Returns each schema on the
 * way.
 */
function layersOf(definitions: Definitions, schema: OpenApiV2Schema): OpenApiV2Schema[] {
  const inner = schema.ref ? definitions.schema(schema.ref) : (schema.items ?? schema.values);
  if (inner) return [schema, ...layersOf(definitions, inner)];
  // The values of an object that allows any field have no type, and repeat the object's description.
  return schema.type === 'object' && !schema.properties ? [schema, { ...schema, type: undefined }] : [schema];
}

/** Returns a field's schema. Like kubectl, it ignores `name` if the parent is a scalar. */
function fieldOf(definitions: Definitions, parent: OpenApiV2Schema, name: string): OpenApiV2Schema {
  const inner = layersOf(definitions, parent).at(-1) ?? parent;
  const field = inner.properties ? inner.properties.get(name) : inner;
  if (!field) throw new CommandError(`field ${quote(name)} does not exist`);
  return field;
}

/**
 * Formats a type, such as `[]Object` or `map[string]string`. An object that allows any field is
 * `map[string]`.
 */
const typeName = (layers: readonly OpenApiV2Schema[]): string =>
  layers
    .map(({ items, properties, type = '' }) =>
      items ? '[]' : properties ? 'Object' : type === 'object' ? 'map[string]' : type,
    )
    .join('');

const fieldsOf = (schema: OpenApiV2Schema | undefined): [string, OpenApiV2Schema][] =>
  [...(schema?.properties ?? [])].sort(([a], [b]) => (a < b ? -1 : 1));

const fieldLine = (name: string, layers: readonly OpenApiV2Schema[]): string =>
  `${' '.repeat(FIELD_INDENT)}${name}\t<${typeName(layers)}>`;

const fieldList = (definitions: Definitions, schema: OpenApiV2Schema): string[] =>
  fieldsOf(schema).flatMap(([name, field]) => [
    fieldLine(name, layersOf(definitions, field)) + (schema.required.includes(name) ? ' -required-' : ''),
    ...wrapText(field.description),
    '',
  ]);

/** Lists all nested fields, for `--recursive`. A type that contains itself is only expanded once. */
function fieldTree(
  definitions: Definitions,
  schema: OpenApiV2Schema,
  ancestors: readonly string[] = [],
): string[] {
  return fieldsOf(schema).flatMap(([name, field]) => {
    const layers = layersOf(definitions, field);
    const refs = layers.flatMap(({ ref }) => ref ?? []);
    const isOpen = refs.some((ref) => ancestors.includes(ref));
    const below = isOpen ? [] : fieldTree(definitions, layers.at(-1) ?? field, [...ancestors, ...refs]);
    return [fieldLine(name, layers), ...below.map((line) => ' '.repeat(FIELD_INDENT) + line)];
  });
}

/**
 * Word-wraps and indents a description. Indented code isn't wrapped, and a bullet or a line after a colon
 * starts a new line.
 */
function wrapText(text: string): string[] {
  const lines: string[] = [];
  let open = '';
  const close = (...more: readonly string[]): void => {
    lines.push(...(open ? [open] : []), ...more);
    open = '';
  };
  for (const line of text.split('\n')) {
    const isBlank = line.trim() === '';
    if (line.startsWith('    ')) {
      close(line);
      continue;
    }
    if (isBlank && lines.length > 0) close('');
    if (isBlank || open.endsWith(':') || /^(\d+\.?|[-*])\s/.test(line.trim())) close();
    for (const word of line.match(/\S+/g) ?? []) {
      if (utf8(`${open} ${word}`).length > WIDTH - TEXT_INDENT) close();
      open += open ? ` ${word}` : word;
    }
  }
  close();
  return lines.map((line) => line && ' '.repeat(TEXT_INDENT) + line);
}
