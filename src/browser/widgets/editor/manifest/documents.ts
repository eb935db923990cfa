/**
 * Splits a YAML file into documents, and finds the Go type of each value in them. Incomplete YAML is parsed
 * as far as possible.
 */

import type { GoStruct, GoType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { type Document, isMap, isNode, isScalar, isSeq, type Node, parseDocument } from 'yaml';
import type { Kind } from './schema.ts';

export interface Manifest extends Kind {
  readonly text: string;
  /** The offset at which the document starts in the file. */
  readonly offset: number;
  readonly document: Document;
}

/** Parses a file's documents. As in kubectl, a line that starts with `---` separates them. */
export function parseManifests(file: string): Manifest[] {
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
    // kubectl assumes the version of a kubeconfig that has none.
    const apiVersion = field('apiVersion') || (field('kind') === 'Config' ? 'v1' : '');
    return [{ text, offset: start, document, apiVersion, kind: field('kind') }];
  });
}

export const textOf = (node: unknown): string => (isScalar(node) ? String(node.value ?? '') : '');

/** A field of a built-in kind. */
export interface ManifestField {
  readonly apiVersion: string;
  readonly struct: GoStruct;
  readonly name: string;
}

export interface TypedNode {
  readonly node: Node;
  readonly type: GoType;
  /** The field that holds this value, either directly or inside a list or map. */
  readonly owner?: { readonly struct: GoStruct; readonly field: string } | undefined;
}

/**
 * Yields a YAML node and its descendants with their Go types. Doesn't descend into nodes that don't match the
 * schema.
 */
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

/** Describes a Go type in plain language, such as "a whole number". */
export function describeGoType({ kind }: Pick<GoType, 'kind'>): string {
  const labels: Partial<Record<GoType['kind'], string>> = {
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
  return labels[kind] ?? 'text';
}
