/** Formats objects as YAML, with the comments that they have in the reader's files. */
import { itemsOf, readPasted } from '@one-pod/simulator/workbench/export/pasted-yaml.ts';
import { Document, isCollection, isMap, isNode, isScalar, isSeq, parseDocument, visit } from 'yaml';
import type { KubeObject } from '#engine';

interface Original {
  readonly object: Partial<KubeObject>;
  readonly node: unknown;
  /** The comments above and below the object, including those in a document without an object. */
  readonly above: string[];
  readonly below: string[];
}

/** @param files the YAML files that the objects may have come from */
export function formatWithComments(objects: readonly KubeObject[], files: readonly string[]): string {
  const originals = files.flatMap(readOriginals);
  const documents = objects.map((object) => {
    // kubectl reads YAML 1.1, in which a string such as `yes` needs quotes.
    const document = new Document(object, { version: '1.1', aliasDuplicateObjects: false });
    const { name, namespace } = object.metadata;
    const original = originals.find(
      ({ object: { kind, metadata } }) =>
        kind === object.kind &&
        metadata?.name === name &&
        (!namespace || (metadata?.namespace ?? namespace) === namespace),
    );
    // Put the actions on one line, as the instructions for changing them do.
    const actions = document.getIn(['spec', 'validationActions']);
    if (isSeq(actions)) actions.flow = true;
    copyComments(original?.node, document.contents);
    document.commentBefore = original?.above.filter(Boolean).join('\n') || null;
    document.comment = original?.below.filter(Boolean).join('\n') || null;
    return document.toString({
      indentSeq: false,
      lineWidth: 0,
      directives: false,
      flowCollectionPadding: false,
    });
  });
  return documents.join('---\n');
}

function readOriginals(file: string): Original[] {
  const originals: Original[] = [];
  let pending: string[] = [];
  for (const { text, value } of readDocuments(file)) {
    const document = parseDocument(text, { uniqueKeys: false });
    const objects = new Map(itemsOf(value).map((item) => [document.getIn(item.path, true), item.value]));
    pending.push(document.commentBefore ?? '');
    visit(document, {
      Node(_, node) {
        // Any other node is part of a List, or is the empty content of a document with nothing but comments.
        if (!objects.has(node)) return void pending.push(node.commentBefore ?? '', node.comment ?? '');
        originals.push({ object: Object(objects.get(node)), node, above: pending, below: [] });
        pending = [];
        return visit.SKIP;
      },
    });
    (objects.size > 0 ? originals.at(-1)?.below : pending)?.push(document.comment ?? '');
  }
  originals.at(-1)?.below.push(...pending);
  return originals;
}

/** A file that the program never read may not be valid YAML. */
function readDocuments(file: string): ReturnType<typeof readPasted> {
  try {
    return readPasted(file);
  } catch {
    return [];
  }
}

/** Copies the comments of a node and its descendants to the nodes with the same paths. */
function copyComments(from: unknown, to: unknown): void {
  if (!isNode(from) || !isNode(to)) return;
  to.commentBefore = from.commentBefore ?? null;
  to.comment = from.comment ?? null;
  // A comment after `[a, b]` has to stay on that line.
  if (isCollection(from) && isCollection(to) && from.flow && from.comment) to.flow = true;
  if (isSeq(from) && isSeq(to))
    for (const [at, item] of to.items.entries()) copyComments(from.items[at], item);
  if (!isMap(from) || !isMap(to)) return;
  const nameOf = (key: unknown): string => String(isScalar(key) ? key.value : key);
  for (const pair of to.items) {
    const source = from.items.find(({ key }) => nameOf(key) === nameOf(pair.key));
    copyComments(source?.key, pair.key);
    copyComments(source?.value, pair.value);
  }
}
