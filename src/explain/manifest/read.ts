/** Reads pasted text as a manifest, and says what's wrong with text that isn't one. */
import { jsonIfValid } from '../../engine/api/encoding/json-if-valid.ts';
import { readYaml } from '../../engine/api/go-yaml/read-yaml.ts';
import { isJsonObject, type KubeObject } from '../../engine/api/object.ts';
import {
  itemsOf,
  type PastedDocument,
  PasteError,
  readPasted,
} from '../../engine/workbench/export/pasted-yaml.ts';
import { BadInput, checkCount, checkSize } from './bad-input.ts';
import { withoutInvalidPlaceholders, withoutMisreadPlaceholders } from './placeholder-syntax.ts';

/** Keys and indexes, such as `['spec', 'ports', 0]`. */
export type Path = readonly (string | number)[];

export interface Part extends PastedDocument {
  /** Its placeholders had to be respelled to get `value`, so kubectl couldn't read `text`. */
  readonly isRespelled: boolean;
}

export interface Manifest {
  /** It has the lines of the pasted text, but those around a code fence are empty. */
  readonly text: string;
  readonly parts: readonly Part[];
  /** With Lists unpacked, and without empty documents. Nothing has validated them. */
  readonly objects: readonly KubeObject[];
  /** For each object, its part, and its path there if it's in a List. */
  readonly origins: readonly { readonly part: Part; readonly path: Path }[];
}

/** Throws BadInput if the text has no objects. */
export function readManifest(pasted: string): Manifest {
  const { text, parts } = partsOf(pasted);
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

/** Counts the objects that can be found without parsing YAML, which takes seconds for thousands of them. */
export function leastObjectsIn(text: string): number {
  const json = jsonIfValid(text);
  if (json !== undefined) return itemsOf(json).length;
  const count = (pattern: RegExp): number => text.match(pattern)?.length ?? 0;
  return /^kind: List\s*$/m.test(text) ? count(/^- apiVersion:/gm) : count(/^kind:/gm);
}

export function partsOf(pasted: string): Pick<Manifest, 'text' | 'parts'> {
  checkSize(pasted.length);
  checkCount(leastObjectsIn(pasted));
  const respelled = new Set<string>();
  const parse = (text: string): unknown => {
    const { value, isRespelled } = readWithPlaceholders(withWholeEmoji(text));
    if (isRespelled) respelled.add(text);
    return value;
  };
  try {
    const parts = readPasted(pasted, parse).map((part) => ({
      ...part,
      text: withWholeEmoji(part.text),
      isRespelled: respelled.has(part.text),
    }));
    return { text: parts.map(({ separator, text }) => separator + text).join(''), parts };
  } catch (error) {
    throw error instanceof PasteError ? new BadInput(error.message, error.quote, error.line) : error;
  }
}

/** The parts that follow another one without a `---`. */
export const unseparated = ({ parts }: Manifest): Part[] =>
  parts.slice(1).filter(({ separator }) => !separator);

/** JSON escapes an emoji as two halves, which YAML refuses. The emoji itself means the same in both. */
function withWholeEmoji(part: string): string {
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

function readWithPlaceholders(part: string): Pick<Part, 'value' | 'isRespelled'> {
  const text = withoutMisreadPlaceholders(part);
  try {
    return { value: readYaml(text).value, isRespelled: text !== part };
  } catch {
    return { value: readYaml(withoutInvalidPlaceholders(text)).value, isRespelled: true };
  }
}
