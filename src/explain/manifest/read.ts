/** Reads pasted text as a manifest, and says what's wrong with text that isn't one. */
import { readYaml } from '../../engine/api/go-yaml/read-yaml.ts';
import { isJsonObject, type KubeObject } from '../../engine/api/object.ts';
import { BadInput, checkSize, DOCUMENTS_MAX } from './bad-input.ts';
import { unwrapped } from './wrappers.ts';

/** Keys and indexes, such as `['spec', 'ports', 0]`. */
export type Path = readonly (string | number)[];

/** The text between two `---` lines. */
export interface Part {
  readonly text: string;
  readonly value: unknown;
  /** Counted from 1. */
  readonly firstLine: number;
}

export interface Manifest {
  /** What kubectl gets. It has the lines of the pasted text, but those around a code fence are empty. */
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

function split(text: string): Pick<Manifest, 'text' | 'parts'> {
  let nextLine = 1;
  const parts = text.split(/^---(?=\s|$)/m).map((part) => {
    const firstLine = nextLine;
    nextLine += part.split('\n').length - 1;
    return { text: part, value: parsed(part, firstLine), firstLine };
  });
  return { text, parts };
}

function itemsOf(value: unknown, path: Path): { object: KubeObject; path: Path }[] {
  if (value === null) return [];
  if (!isJsonObject(value)) return [{ object: { metadata: {} } as KubeObject, path }];
  if (Array.isArray(value['items']) && /List$/.test(String(value['kind'])))
    return value['items'].flatMap((item, index) => itemsOf(item, [...path, 'items', index]));
  const metadata = isJsonObject(value['metadata']) ? value['metadata'] : {};
  return [{ object: { ...value, metadata } as unknown as KubeObject, path }];
}

const TEMPLATE =
  'This looks like a Helm template, because it has `{{`. Run `helm template` on the chart, and paste its output.';

/** Templates inside a quoted or a block string are ordinary text, as in Prometheus's rules. */
function parsed(part: string, firstLine: number): unknown {
  let value: unknown;
  try {
    value = readYaml(part).value;
  } catch (error) {
    const { message } = error as Error;
    const line = Number(/line (\d+)/.exec(message)?.[1] ?? 1);
    const said = message.replace(/line \d+/, `line ${firstLine - 1 + line}`);
    const otherwise = part.includes('{{')
      ? TEMPLATE
      : "That isn't valid YAML. Check the indentation near this line.";
    throw new BadInput(wrongSpace(part, firstLine, line) ?? otherwise, said);
  }
  // YAML takes a no-break space for a letter, so it can end up in a key without an error.
  const isOdd = ODD_SPACE.test(part) && (typeof value === 'string' || hasOddKey(value));
  const space = isOdd && wrongSpace(part, firstLine);
  if (space) throw new BadInput(space);
  const isTemplate =
    /(?:name|image|namespace): +\{\{/.test(part) &&
    itemsOf(value, []).some(({ object }) => typeof object.metadata.name === 'object');
  if (isTemplate) throw new BadInput(TEMPLATE);
  return value;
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
