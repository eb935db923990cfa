/** Reads pasted text as a manifest, and says what's wrong with text that isn't one. */
import { jsonIfValid } from '../../engine/api/encoding/json-if-valid.ts';
import { readYaml } from '../../engine/api/go-yaml/read-yaml.ts';
import { isJsonObject, type KubeObject } from '../../engine/api/object.ts';
import { BadInput, checkSize, DOCUMENTS_MAX } from './bad-input.ts';
import {
  isTemplateLine,
  templateAdvice,
  withoutInvalidPlaceholders,
  withoutMisreadPlaceholders,
} from './placeholder-syntax.ts';
import { unwrapped } from './wrappers.ts';

/** Keys and indexes, such as `['spec', 'ports', 0]`. */
export type Path = readonly (string | number)[];

/** The text between two `---` lines. */
export interface Part {
  readonly text: string;
  readonly value: unknown;
  /** Its placeholders had to be respelled to get `value`, so kubectl couldn't read `text`. */
  readonly isRespelled: boolean;
  /** Counted from 1. */
  readonly firstLine: number;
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
  const items = parts.flatMap((part) => itemsOf(part.value, []).map((item) => ({ ...item, part })));
  const objects = items.map(({ object }) => object);
  if (objects.length === 0)
    throw new BadInput("There's no object in this text. Paste a manifest with a `kind`.");
  if (objects.length > DOCUMENTS_MAX)
    throw new BadInput(
      `That's more than ${DOCUMENTS_MAX.toLocaleString('en-US')} objects, which is the limit.`,
    );
  if (objects.some(({ kind, apiVersion }) => kind === 'Kustomization' && !/fluxcd/.test(apiVersion)))
    throw new BadInput('This is a kustomization. Paste the output of `kubectl kustomize` instead.');
  if (objects.every(({ kind }) => typeof kind !== 'string'))
    throw new BadInput(
      "This text has no `kind`, so it isn't a Kubernetes manifest. For a chart's values, paste the output of `helm template` instead.",
    );
  return { text, parts, objects, origins: items };
}

/** A ConfigMap may have Markdown in it, so fences only count if the whole text isn't YAML. */
export function partsOf(pasted: string): Pick<Manifest, 'text' | 'parts'> {
  checkSize(pasted.length);
  const text = pasted.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n');
  try {
    return split(text);
  } catch (error) {
    const inner = unwrapped(text);
    if (inner === undefined) throw error;
    return split(inner);
  }
}

/** JSON escapes an emoji as two halves, which YAML refuses. The emoji itself means the same in both. */
function withWholeEmoji(part: string): string {
  if (!/^\s*\{\s*"/.test(part) || jsonIfValid(part) === undefined) return part;
  return part.replace(/\\\\|(\\ud[89ab]\w\w\\ud[c-f]\w\w)/gi, (whole, pair) =>
    pair ? JSON.parse(`"${pair}"`) : whole,
  );
}

function split(text: string): Pick<Manifest, 'text' | 'parts'> {
  let nextLine = 1;
  const parts = text
    .split(/^---(?=\s|$)/m)
    .map(withWholeEmoji)
    .map((part) => {
      const firstLine = nextLine;
      nextLine += part.split('\n').length - 1;
      return { text: part, ...parsed(part, firstLine, text), firstLine };
    });
  return { text: parts.map((part) => part.text).join('---'), parts };
}

function itemsOf(value: unknown, path: Path): { object: KubeObject; path: Path }[] {
  if (value === null) return [];
  if (!isJsonObject(value)) return [{ object: { metadata: {} } as KubeObject, path }];
  if (Array.isArray(value['items']) && /List$/.test(String(value['kind'])))
    return value['items'].flatMap((item, index) => itemsOf(item, [...path, 'items', index]));
  const metadata = isJsonObject(value['metadata']) ? value['metadata'] : {};
  return [{ object: { ...value, metadata } as unknown as KubeObject, path }];
}

function readWithPlaceholders(part: string): Pick<Part, 'value' | 'isRespelled'> {
  const text = withoutMisreadPlaceholders(part);
  try {
    return { value: readYaml(text).value, isRespelled: text !== part };
  } catch {
    return { value: readYaml(withoutInvalidPlaceholders(text)).value, isRespelled: true };
  }
}

/** A template in a block string is ordinary text, as in Prometheus's rules. */
const withoutBlockStrings = (part: string): string =>
  part.replace(/^( *)\S.* [|>][+-]? *\n(?:\1 .*\n|\n)*/gm, '');

function parsed(part: string, firstLine: number, whole: string): Pick<Part, 'value' | 'isRespelled'> {
  // ytt's templates are valid YAML, with their values in comments.
  if (/^#@ load\(/m.test(part)) throw new BadInput(templateAdvice(whole), undefined, firstLine);
  let read: ReturnType<typeof readWithPlaceholders>;
  try {
    read = readWithPlaceholders(part);
  } catch (error) {
    const { message } = error as Error;
    const line = Number(/line (\d+)/.exec(message)?.[1] ?? 1);
    const said = message.replace(/line \d+/, `line ${firstLine - 1 + line}`);
    const otherwise = withoutBlockStrings(part).split('\n').some(isTemplateLine)
      ? templateAdvice(whole)
      : "That isn't valid YAML. Check the indentation near this line.";
    throw new BadInput(wrongSpace(part, firstLine, line) ?? otherwise, said, firstLine - 1 + line);
  }
  const { value } = read;
  // YAML takes a no-break space for a letter, so it can end up in a key without an error.
  const isOdd = ODD_SPACE.test(part) && (typeof value === 'string' || hasOddKey(value));
  const space = isOdd && wrongSpace(part, firstLine);
  if (space) throw new BadInput(space);
  return read;
}

const ODD_SPACE = /[\u00a0\u2000-\u200b\u202f\u3000]/;

const hasOddKey = (value: unknown): boolean =>
  typeof value === 'object' &&
  Object.entries(value ?? {}).some(([key, inner]) => ODD_SPACE.test(key) || hasOddKey(inner));

/** Names a character that looks like a space. A tab is fine in a script, so it only counts next to the error. */
function wrongSpace(part: string, firstLine: number, errorLine = Number.NaN): string | undefined {
  for (const [index, line] of part.split('\n').entries()) {
    const where = `Line ${firstLine + index}`;
    if (Math.abs(index + 1 - errorLine) <= 1 && /^[ -]*\t/.test(line))
      return `${where} is indented with a tab, which YAML doesn't allow. Replace each tab with spaces.`;
    const start = /^[ -]*(?:[\w./-]+:)?./.exec(line)?.[0] ?? '';
    const code = ODD_SPACE.exec(start)?.[0].charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
    if (!code) continue;
    const name = { '00A0': 'a no-break space', '202F': 'a no-break space', '200B': 'a zero-width space' }[
      code
    ];
    return `${where} has ${name ?? 'a special space'} (U+${code}), which often comes from a web page or a chat. YAML doesn't count it as a space. Replace each one with an ordinary space.`;
  }
  return undefined;
}
