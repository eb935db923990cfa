/** Splits a file into its documents, and finds the type of each value in them. Half-typed YAML is read as far as it goes. */
import { type Document, isMap, isNode, isScalar, isSeq, type Node, parseDocument } from 'yaml';
import type { GoStruct, GoType } from '../../../../engine/api/go-types/go-types.ts';
import type { Kind } from './schema.ts';

export interface Manifest extends Kind {
  readonly text: string;
  /** Where it starts in the file. */
  readonly offset: number;
  readonly document: Document;
}

/** As in kubectl, a line that starts with `---` ends a document. */
export function manifestsIn(file: string): Manifest[] {
  let offset = 0;
  // A BOM is split off too, because it isn't part of the first key.
  const parts = file.split(/(^\ufeff(?:---.*)?|^---.*)/m);
  return parts.flatMap((text, index) => {
    const start = offset;
    offset += text.length;
    if (index % 2 === 1) return [];
    const document = parseDocument(text, {
      schema: 'failsafe',
      prettyErrors: false,
      uniqueKeys: false,
      logLevel: 'silent',
    });
    const field = (name: string): string =>
      isMap(document.contents) ? textOf(document.contents.get(name, true)) : '';
    return [{ text, offset: start, document, apiVersion: field('apiVersion'), kind: field('kind') }];
  });
}

export const textOf = (node: unknown): string => (isScalar(node) ? String(node.value ?? '') : '');

/** A field of a built-in kind. */
export interface Field {
  readonly apiVersion: string;
  readonly struct: GoStruct;
  readonly name: string;
}

export interface TypedNode {
  readonly node: Node;
  readonly type: GoType;
  /** The field that has this value, or the list or map that the value is in. */
  readonly owner?: { readonly struct: GoStruct; readonly field: string } | undefined;
}

/** A value and everything in it, as far as it fits its type. */
export function* typedNodes(node: unknown, type: GoType, owner?: TypedNode['owner']): Generator<TypedNode> {
  if (!isNode(node)) return;
  yield { node, type, owner };
  if (type.kind === 'list' && isSeq(node))
    for (const item of node.items) yield* typedNodes(item, type.item, owner);
  if (!isMap(node)) return;
  for (const { key, value } of node.items) {
    if (type.kind === 'map') yield* typedNodes(value, type.value, owner);
    const field = type.kind === 'struct' && type.fields.get(textOf(key));
    if (field) yield* typedNodes(value, field.type, { struct: type, field: field.name });
  }
}

/** A type in the words of someone who writes YAML. */
export function typeWords({ kind }: Pick<GoType, 'kind'>): string {
  const words: Partial<Record<GoType['kind'], string>> = {
    bool: 'true or false',
    int: 'a whole number',
    float: 'a number',
    list: 'a list',
    map: 'keys with values',
    struct: 'fields',
    Quantity: 'an amount',
    IntOrString: 'a number or text',
    any: 'anything',
  };
  return words[kind] ?? 'text';
}
