/** Reads the objects in a program's YAML file, and finds the lines of their fields. */
import { isNode, isScalar, parseDocument } from 'yaml';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { FileError } from '../../workstation/program-files.ts';
import { itemsOf, PasteError, readPasted } from '../export/pasted-yaml.ts';

export const OBJECTS_MAX = 500;
const CHARACTERS_MAX = 2_000_000;

export interface Manifest<T = KubeObject> {
  /** The object, without its `status` and the metadata that the API server sets. */
  readonly object: T;
  readonly status?: unknown;
  readonly file: string;
  /**
   * Returns the line of a field such as `spec.validations[0]`, or else of its nearest existing parent.
   * @param before a prefix of a multi-line value, to get the line where that prefix ends
   */
  lineOf(field?: string, before?: string): number;
}

interface Document {
  readonly file: string;
  readonly text: string;
  readonly firstLine: number;
}

export const errorIn = (manifest: Manifest<unknown>, field: string, message: string): FileError =>
  new FileError(manifest.file, manifest.lineOf(field), message);

/**
 * Parses a file's objects. Throws a FileError if it's too large, or has anything other than Kubernetes
 * objects.
 */
export function parseManifests(file: string, text: string): Manifest[] {
  const refuse = (what: string): never => {
    throw new FileError(file, 1, `${file} has more than ${what}, which is the limit. Try a part of it.`);
  };
  if (text.length > CHARACTERS_MAX) refuse('2 million characters');
  // Estimate the count first, which is much faster than parsing.
  if ((text.match(/^(?:- )?apiVersion:/gm)?.length ?? 0) > OBJECTS_MAX + 1) refuse(`${OBJECTS_MAX} objects`);
  try {
    const items = readPasted(text).flatMap((document) =>
      itemsOf(document.value).map((item) => ({ ...item, document: { ...document, file } })),
    );
    if (items.length > OBJECTS_MAX) refuse(`${OBJECTS_MAX} objects`);
    return items.map(({ value, document, path }) => manifestOf(value, document, path.join('.')));
  } catch (error) {
    throw error instanceof PasteError ? new FileError(file, error.line, error.message) : error;
  }
}

function manifestOf(value: unknown, document: Document, prefix: string): Manifest {
  const fields = isJsonObject(value) ? value : {};
  const { apiVersion, kind, status } = fields;
  const manifest: Manifest = {
    object: withoutServerFields(Object(fields)),
    status,
    file: document.file,
    lineOf: (field = '', before) => lineIn(document, `${prefix}.${field}`, before),
  };
  if (typeof apiVersion !== 'string' || typeof kind !== 'string')
    throw errorIn(manifest, '', 'A Kubernetes object needs an `apiVersion` and a `kind`.');
  const { name, generateName, namespace } = manifest.object.metadata;
  if (typeof (name ?? generateName) !== 'string' || typeof (namespace ?? '') !== 'string')
    throw errorIn(
      manifest,
      'metadata',
      `This ${kind} needs a \`metadata.name\`. Names and namespaces must be strings.`,
    );
  return manifest;
}

/**
 * Throws a FileError for a Kyverno or Gatekeeper policy. Only use this on a policy file: among the objects to
 * send, such a policy is an ordinary custom resource.
 */
export function refuseForeignPolicy(manifest: Manifest): void {
  const { apiVersion, kind } = manifest.object;
  const tool = /kyverno\.io\//.test(apiVersion)
    ? 'Kyverno'
    : /gatekeeper\.sh\//.test(apiVersion) && 'Gatekeeper';
  if (tool)
    throw errorIn(
      manifest,
      'apiVersion',
      `This ${kind} is for ${tool}, which isn't part of Kubernetes and doesn't run here. Paste a ValidatingAdmissionPolicy or a MutatingAdmissionPolicy. If your rule is in CEL, you can copy its expressions into one.`,
    );
}

/** An exported object has these fields from the cluster that it came from. */
const SET_BY_SERVER = [
  'uid',
  'resourceVersion',
  'creationTimestamp',
  'deletionTimestamp',
  'deletionGracePeriodSeconds',
  'generation',
  'managedFields',
];

export function withoutServerFields<T extends KubeObject>(object: T): T {
  const { status: _, ...fields } = Object(object);
  const metadata = Object.entries(object.metadata ?? {}).filter(([key]) => !SET_BY_SERVER.includes(key));
  return { ...fields, metadata: Object.fromEntries(metadata) };
}

function lineIn({ text, firstLine }: Document, field: string, before: string | undefined): number {
  const tree = parseDocument(text, { uniqueKeys: false });
  const path = field.match(/[^.[\]]+/g) ?? [];
  const node = path.map((_, depth) => tree.getIn(path.slice(0, depth + 1), true)).findLast(isNode);
  let [at = 0, end = 0] = (node ?? tree.contents)?.range ?? [];
  if (before !== undefined && isScalar(node)) {
    if (node.type?.startsWith('BLOCK')) at = text.indexOf('\n', at);
    // YAML folds white space and escapes quotes, so only the other characters are counted.
    const counted = /[^\s'"\\]/g;
    const characters = [...text.slice(at, end).matchAll(counted)];
    at += (characters[before.match(counted)?.length ?? 0] ?? characters.at(-1))?.index ?? 0;
  }
  return firstLine + text.slice(0, at).split('\n').length - 1;
}
