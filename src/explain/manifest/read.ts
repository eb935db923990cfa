/** Reads pasted text as a manifest, and says what's wrong with text that isn't one. */
import { jsonIfValid } from '@one-pod/simulator/api/encoding/json-if-valid.ts';
import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import { isJsonObject, type KubeObject } from '@one-pod/simulator/api/object.ts';
import {
  itemsOf,
  type PastedDocument,
  PasteError,
  readPasted,
} from '@one-pod/simulator/workbench/export/pasted-yaml.ts';
import { BadInput, checkCount, checkSize } from './bad-input.ts';
import { rewriteInvalidPlaceholders, rewriteMisreadPlaceholders } from './placeholder-syntax.ts';

/** The path to a field, as keys and indexes, such as `['spec', 'ports', 0]`. */
export type FieldPath = readonly (string | number)[];

export interface ManifestPart extends PastedDocument {
  /** Whether placeholders had to be rewritten before the document parsed. If so, kubectl can't use `text`. */
  readonly isRespelled: boolean;
}

export interface Manifest {
  /**
   * The pasted text, with anything outside a Markdown code fence blanked, so that line numbers still match.
   */
  readonly text: string;
  readonly parts: readonly ManifestPart[];
  /** The parsed objects, not yet validated. Lists are unpacked, and empty documents are dropped. */
  readonly objects: readonly KubeObject[];
  /** For each object, the document that it came from, and its path there if it's in a List. */
  readonly origins: readonly { readonly part: ManifestPart; readonly path: FieldPath }[];
}

/** Parses pasted text as a manifest. Throws BadInput if the text is too large, or isn't a manifest. */
export function readManifest(pasted: string): Manifest {
  const { text, parts } = parseParts(pasted);
  const items = parts.flatMap((part) => itemsOf(part.value).map((item) => ({ ...item, part })));
  const objects = items.map(({ value }) => objectOf(value));
  if (objects.length === 0)
    throw new BadInput("There's no object in this text. Paste a manifest with a `kind`.");
  checkCount(objects.length);
  const array = parts.find(({ value }) => Array.isArray(value) && hasKind(value));
  if (array)
    throw new BadInput(
      "This is an array of objects, which kubectl can't read. Make it the `items` of a `kind: List`, or separate the objects with `---`.",
      undefined,
      array.firstLine,
    );
  if (objects.some(({ kind, apiVersion }) => kind === 'Kustomization' && !/fluxcd/.test(apiVersion)))
    throw new BadInput('This is a kustomization. Paste the output of `kubectl kustomize` instead.');
  if (objects.every(({ kind }) => typeof kind !== 'string'))
    throw new BadInput(
      "This text has no `kind`, so it isn't a Kubernetes manifest. For a chart's values, paste the output of `helm template` instead.",
    );
  return { text, parts, objects, origins: items };
}

/** Whether a document is an object with a `kind`, or an array that has one. */
export const hasKind = (value: unknown): boolean => [value].flat().some((item) => Object(item).kind);

/**
 * Returns a quick lower bound on the number of objects. It avoids parsing YAML, which takes seconds for
 * thousands of objects.
 */
export function estimateObjectCount(text: string): number {
  const json = jsonIfValid(text);
  if (json !== undefined) return itemsOf(json).length;
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return /^kind: List\s*$/m.test(text) ? count(/^- apiVersion:/gm) : count(/^kind:/gm);
}

export function parseParts(pasted: string): Pick<Manifest, 'text' | 'parts'> {
  checkSize(pasted.length);
  checkCount(estimateObjectCount(pasted));
  const respelled = new Set<string>();
  const parse = (text: string): unknown => {
    const { value, isRespelled } = readWithPlaceholders(unescapeSurrogatePairs(text));
    if (isRespelled) respelled.add(text);
    return value;
  };
  try {
    const parts = readPasted(pasted, parse).map((part) => ({
      ...part,
      text: unescapeSurrogatePairs(part.text),
      isRespelled: respelled.has(part.text),
    }));
    return { text: parts.map(({ separator, text }) => separator + text).join(''), parts };
  } catch (error) {
    throw error instanceof PasteError ? new BadInput(error.message, error.quote, error.line) : error;
  }
}

/** Returns the documents that follow another one without a `---`. */
export const findUnseparatedParts = ({ parts }: Manifest): ManifestPart[] =>
  parts.slice(1).filter(({ separator }) => !separator);

/**
 * Replaces escaped surrogate pairs in a JSON document with the characters themselves, such as emoji, because
 * the YAML parser rejects those escapes.
 */
function unescapeSurrogatePairs(part: string): string {
  if (!/^\s*\{\s*"/.test(part) || jsonIfValid(part) === undefined) return part;
  return part.replace(/\\\\|(\\ud[89ab]\w\w\\ud[c-f]\w\w)/gi, (whole, pair) =>
    pair ? JSON.parse(`"${pair}"`) : whole,
  );
}

function objectOf(value: unknown): KubeObject {
  const fields = isJsonObject(value) ? value : {};
  return {
    ...fields,
    metadata: isJsonObject(fields['metadata']) ? fields['metadata'] : {},
  } as unknown as KubeObject;
}

function readWithPlaceholders(part: string): Pick<ManifestPart, 'value' | 'isRespelled'> {
  const text = rewriteMisreadPlaceholders(part);
  try {
    return { value: readYaml(text).value, isRespelled: text !== part };
  } catch {
    return { value: readYaml(rewriteInvalidPlaceholders(text)).value, isRespelled: true };
  }
}
