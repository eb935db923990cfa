/** Reads the objects in a program's YAML file, and finds the lines of their fields. */
import { isNode, isScalar, parseDocument } from 'yaml';
import { isJsonObject, type KubeObject } from '../../api/object.ts';
import { valuesOf } from '../../kubectl/resource/documents.ts';
import { decoded } from '../../kubectl/resource/file-text.ts';
import { FileError } from '../program-files.ts';

export const OBJECTS_MAX = 500;
const CHARACTERS_MAX = 2_000_000;

export interface Manifest<T = KubeObject> {
  readonly object: T;
  readonly file: string;
  /**
   * The line of a field such as `spec.validations[0]`, or else of the nearest field around it.
   * @param before the start of the field's text, to get the line on which it goes on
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

/** Throws a FileError if the file is too large, or has anything else than Kubernetes objects. */
export function manifestsIn(file: string, text: string): Manifest[] {
  const refuse = (what: string): never => {
    throw new FileError(file, 1, `${file} has more than ${what}, which is the limit. Try a part of it.`);
  };
  if (text.length > CHARACTERS_MAX) refuse('2 million characters');
  const whole = readOrThrow({ file, text, firstLine: 1 }, decoded);
  // Counting is much quicker than parsing.
  if ((whole.match(/^(?:- )?apiVersion:/gm)?.length ?? 0) > OBJECTS_MAX + 1) refuse(`${OBJECTS_MAX} objects`);
  const manifests: Manifest[] = [];
  let firstLine = 1;
  for (const part of whole.split(/^---[ \t]*(?:#.*)?$/m)) {
    const document = { file, text: part, firstLine };
    for (const value of readOrThrow(document, (yaml) => [...valuesOf(file, yaml)]))
      if (value !== null) manifests.push(...unpacked(value, document, ''));
    if (manifests.length > OBJECTS_MAX) refuse(`${OBJECTS_MAX} objects`);
    firstLine += part.split('\n').length - 1;
  }
  return manifests;
}

function readOrThrow<T>({ file, text, firstLine }: Document, read: (text: string) => T): T {
  try {
    return read(text);
  } catch (error) {
    const { message } = error as Error;
    const template = text.search(/\{\{-? *(?:\.|if |include |range |with )/);
    if (template >= 0) {
      const line = firstLine + text.slice(0, template).split('\n').length - 1;
      throw new FileError(
        file,
        line,
        'This is a Helm template. Paste the output of `helm template` instead.',
      );
    }
    const [, line = '1', reason = message] = /yaml: line (\d+): (.*)/s.exec(message) ?? [];
    const exact = parseDocument(text).errors[0]?.linePos?.[0].line ?? Number(line);
    throw new FileError(file, firstLine + exact - 1, `Couldn't read this YAML: ${reason}`);
  }
}

/** A List, as `kubectl get -o yaml` prints it, stands for its items. */
function unpacked(value: unknown, document: Document, prefix: string): Manifest[] {
  const { status: _, ...fields } = isJsonObject(value) ? value : ({} as Record<string, unknown>);
  const { apiVersion, kind, metadata, items } = fields;
  if (String(kind).endsWith('List') && Array.isArray(items))
    return items.flatMap((item, index) => unpacked(item, document, `${prefix}items[${index}].`));
  const own = Object.entries(metadata ?? {}).filter(([key]) => !SET_BY_SERVER.includes(key));
  const manifest: Manifest = {
    object: { ...fields, metadata: Object.fromEntries(own) } as KubeObject,
    file: document.file,
    lineOf: (field = '', before) => lineIn(document, prefix + field, before),
  };
  if (typeof apiVersion !== 'string' || typeof kind !== 'string')
    throw errorIn(manifest, '', 'A Kubernetes object needs an `apiVersion` and a `kind`.');
  const tool = /kyverno\.io\//.test(apiVersion)
    ? 'Kyverno'
    : /gatekeeper\.sh\//.test(apiVersion) && 'Gatekeeper';
  if (tool)
    throw errorIn(
      manifest,
      'apiVersion',
      `This ${kind} is for ${tool}, which isn't part of Kubernetes and doesn't run here. Paste a ValidatingAdmissionPolicy or a MutatingAdmissionPolicy. If your rule is in CEL, you can copy its expressions into one.`,
    );
  const { name, generateName, namespace } = manifest.object.metadata;
  if (typeof (name ?? generateName) !== 'string' || typeof (namespace ?? '') !== 'string')
    throw errorIn(
      manifest,
      'metadata',
      `This ${kind} needs a \`metadata.name\`. Names and namespaces must be strings.`,
    );
  return [manifest];
}

/** An exported object has these fields from the cluster that it came from. */
const SET_BY_SERVER = ['uid', 'resourceVersion', 'creationTimestamp', 'generation', 'managedFields'];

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
