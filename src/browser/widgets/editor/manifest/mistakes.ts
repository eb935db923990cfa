/** Finds syntax and schema errors in a file of manifests. Other validation is left to the API server. */

import { findPastedInYaml } from '@one-pod/simulator/api/encoding/pasted-characters.ts';
import { ParseError } from '@one-pod/simulator/api/go-json/json-values.ts';
import type { GoStruct, GoType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { readYaml } from '@one-pod/simulator/api/go-yaml/read-yaml.ts';
import { scalarValue } from '@one-pod/simulator/api/go-yaml/scalars.ts';
import { nearest } from '@one-pod/simulator/api/validation/spelling.ts';
import { isAlias, isMap, isNode, isScalar, isSeq, type Node, Scalar, type YAMLMap } from 'yaml';
import {
  describeGoType,
  type Manifest,
  parseManifests,
  type TypedNode,
  textOf,
  typedNodes,
} from './documents.ts';
import { type EnumLookup, kinds, loadEnumLookup, typeOfKind } from './schema.ts';

export interface ManifestMistake {
  /** Offsets in the text. */
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** Checking a longer file after each pause would make typing slow. */
const CHARACTERS_MAX = 200_000;

export async function findManifestMistakes(file: string): Promise<ManifestMistake[]> {
  // Several JSON objects in a row are fine for kubectl, but they aren't YAML.
  if (file.length > CHARACTERS_MAX || /^\s*\{/.test(file)) return [];
  const lists = parseManifests(file).map(async (manifest) => {
    const mistakes = pastedMistake(manifest) ?? syntaxMistake(manifest) ?? (await fieldMistakes(manifest));
    return mistakes.map(({ from, to, message }) => ({
      from: from + manifest.offset,
      to: to + manifest.offset,
      message,
    }));
  });
  return (await Promise.all(lists)).flat().sort((a, b) => a.from - b.from);
}

const mistakeAt = (node: unknown, message: string): ManifestMistake => {
  const [from = 0, to = from] = (isNode(node) && node.range) || [];
  return { from, to, message };
};

function pastedMistake({ text }: Manifest): ManifestMistake[] | undefined {
  const found = findPastedInYaml(text);
  return found && [{ from: found.index, to: found.index + 1, message: `This line has ${found.description}` }];
}

const syntaxMessages: Readonly<Record<string, string>> = {
  BAD_INDENT: 'Check the indentation here, and that each [ and { above is closed.',
  BLOCK_AS_IMPLICIT_KEY:
    'Check the indentation of the next line. If this value has a “: ” in it, put it in quotes.',
  MULTILINE_IMPLICIT_KEY: 'A field needs a colon and a space after its name. Check the indentation, too.',
  MISSING_CHAR: 'Something is missing here: a colon, a dash, a closing quote, or some indentation.',
};

/**
 * Returns a document's syntax error, if any. kubectl's parser decides whether there is one, and the `yaml`
 * package locates it more precisely.
 */
function syntaxMistake({ text, document }: Manifest): ManifestMistake[] | undefined {
  try {
    readYaml(`${text}\n`);
    return undefined;
  } catch (error) {
    if (!(error instanceof ParseError)) throw error;
    const [, line = '1', message = ''] = /^(?:yaml: )?(?:line (\d+): )?(.*)/s.exec(error.message) ?? [];
    const [first] = document.errors.toSorted((a, b) => a.pos[0] - b.pos[0]);
    const reported =
      text
        .split('\n')
        .slice(0, Number(line) - 1)
        .join('\n').length + (line === '1' ? 0 : 1);
    const from = Math.min(first?.pos[0] ?? reported, text.trimEnd().length);
    const markRestOfLine = (start: number, explanation: string): ManifestMistake[] => [
      { from: start, to: start + text.slice(start).search(/$/m), message: explanation },
    ];
    const tab = /^ *\t/m.exec(text);
    if (tab && tab.index <= Math.max(from, reported))
      return markRestOfLine(tab.index, 'This line is indented with a tab. YAML needs ordinary spaces.');
    const quote = /(?<=: |- |\[|, )(?:"[^"\n]*|'[^'\n]*)$/m.exec(text);
    if (quote && first?.message.includes('quote'))
      return markRestOfLine(quote.index, 'This quote isn’t closed.');
    const deeper = first?.code === 'BLOCK_AS_IMPLICIT_KEY' && /^(?:(?!: ).)*\r?\n\s*/.exec(text.slice(from));
    if (deeper)
      return markRestOfLine(
        from + deeper[0].length,
        'This line is indented too far, or the line above it shouldn’t have a value.',
      );
    return markRestOfLine(from, syntaxMessages[first?.code ?? ''] ?? `This isn’t valid YAML: ${message}.`);
  }
}

async function fieldMistakes(manifest: Manifest): Promise<ManifestMistake[]> {
  const { contents } = manifest.document;
  if (!isMap(contents)) return [];
  const type = typeOfKind(manifest);
  if (!type) return kindMistakes(manifest, contents);
  const choices = await loadEnumLookup(manifest.apiVersion);
  const nodes = [...typedNodes(contents, type)];
  const structs = nodes.flatMap((each) => (each.type.kind === 'struct' ? [each] : []));
  return nodes.flatMap((each) =>
    each.type.kind === 'struct' && isMap(each.node)
      ? keyMistakes(each.node, each.type, structs)
      : valueMistakes(each, choices),
  );
}

/**
 * Reports a wrong `apiVersion` or a misspelled `kind`. Allows unknown groups, which may be custom resources,
 * and a missing kind, as in a patch.
 */
function kindMistakes({ apiVersion, kind }: Manifest, fields: YAMLMap): ManifestMistake[] {
  const known = kinds.find((each) => each.kind === kind);
  const isCustom = /\.(?!k8s\.io\/)[^.]*\//.test(apiVersion);
  if (known && !isCustom)
    return [
      mistakeAt(
        fields.get(apiVersion ? 'apiVersion' : 'kind', true),
        `${kind} needs “apiVersion: ${known.apiVersion}”.`,
      ),
    ];
  const inVersion = kinds.filter((each) => each.apiVersion === apiVersion).map((each) => each.kind);
  const meant = kind.endsWith('List') ? undefined : nearest(kind, inVersion);
  return meant
    ? [mistakeAt(fields.get('kind', true), `There’s no kind “${kind}”. Did you mean “${meant}”?`)]
    : [];
}

const typeNameOf = ({ name }: GoType): string => name.slice(name.indexOf('.') + 1);

function keyMistakes(map: YAMLMap, type: GoStruct, structs: readonly TypedNode[]): ManifestMistake[] {
  const names = map.items.map(({ key }) => textOf(key));
  return map.items.flatMap(({ key }, index) => {
    const name = textOf(key);
    // `<<` merges another map in, and `$` starts an instruction in a patch.
    if (name === '<<' || name.startsWith('$')) return [];
    if (type.fields.has(name))
      return names.indexOf(name) < index
        ? [mistakeAt(key, `“${name}” is here twice, and only the last one counts.`)]
        : [];
    const meant = nearest(name, [...type.fields.keys()]);
    const advice = meant ? ` Did you mean “${meant}”?` : suggestParent(name, map, structs);
    return [mistakeAt(key, `${typeNameOf(type)} has no field “${name}”.${advice}`)];
  });
}

/** Suggests where a wrongly indented field belongs: under the nearest struct that has such a field. */
function suggestParent(name: string, map: YAMLMap, structs: readonly TypedNode[]): string {
  const distance = ({ node }: TypedNode): number => Math.abs((node.range?.[0] ?? 0) - (map.range?.[0] ?? 0));
  const [parent] = structs
    .filter(({ type }) => type.kind === 'struct' && type.fields.has(name))
    .sort((a, b) => distance(a) - distance(b));
  if (!parent) return '';
  return parent.owner ? ` It belongs under “${parent.owner.field}”.` : ' It belongs at the top level.';
}

function valueMistakes({ node, type, owner }: TypedNode, choices: EnumLookup): ManifestMistake[] {
  if (isAlias(node) || type.kind === 'any' || !owner || isAnyJson(type)) return [];
  const value = isScalar(node) ? scalarOf(node) : node;
  if (value === null) return [];
  if (!fits(value, type)) {
    // Only the first line of a list or a map is marked.
    const first = isMap(node) ? node.items[0]?.key : isSeq(node) ? node.items[0] : node;
    return [mistakeAt(first ?? node, describeTypeMismatch(node, type, owner.field))];
  }
  const allowed = typeof value === 'string' && value !== '' && choices(owner.struct, owner.field);
  if (!allowed || allowed.includes(value)) return [];
  return [
    mistakeAt(
      node,
      `“${owner.field}” can’t be “${value}”. Use one of these: ${allowed.filter(Boolean).join(', ')}.`,
    ),
  ];
}

/** Whether the type is one of the CustomResourceDefinition structs that accept JSON of several shapes. */
const isAnyJson = (type: GoType): boolean => /^JSON(?:SchemaPropsOr\w+)?$/.test(typeNameOf(type));

const scalarOf = (node: Scalar): unknown =>
  scalarValue(node.source ?? '', node.tag, node.type === Scalar.PLAIN);

function fits(value: unknown, { kind }: GoType): boolean {
  if (kind === 'list') return isSeq(value);
  if (kind === 'map' || kind === 'struct') return isMap(value);
  if (kind === 'bool') return typeof value === 'boolean';
  if (kind === 'int') return Number.isInteger(value);
  if (kind === 'float') return typeof value === 'number';
  return (
    typeof value === 'string' ||
    (typeof value === 'number' && (kind === 'Quantity' || kind === 'IntOrString'))
  );
}

function describeTypeMismatch(node: Node, type: GoType, field: string): string {
  const needs = `“${field}” needs ${describeGoType(type)} here.`;
  if (type.kind === 'list') return `${needs} Start each item with “- ”.`;
  if (isSeq(node)) return `${needs} This is a list.`;
  if (!isScalar(node))
    return type.kind === 'string' ? `${needs} If it has a “: ” in it, put it in quotes.` : needs;
  if (type.kind === 'string') return `${needs} Put ${node.source} in quotes.`;
  if (type.kind === 'struct' || type.kind === 'map')
    return `${needs} Write each on its own line, as “name: value”.`;
  return node.type === Scalar.PLAIN ? needs : `${needs} Remove the quotes.`;
}
