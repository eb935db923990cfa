/** Autocompletion of field names and values in Kubernetes manifests. */

import type { GoType } from '@one-pod/simulator/api/go-types/go-types.ts';
import { isMap, isNode, type YAMLMap } from 'yaml';
import { load } from '../../../base/loading/load.ts';
import {
  describeGoType,
  type Manifest,
  type ManifestField,
  parseManifests,
  textOf,
  typedNodes,
} from './documents.ts';
import { kinds, loadEnumLookup, typeOfKind } from './schema.ts';

export interface Suggestion {
  readonly label: string;
  /** A field's type, such as "a list". Suggested values have none. */
  readonly detail?: string;
  /** The text to insert, if it differs from the label. */
  readonly apply?: string;
  readonly field?: ManifestField | undefined;
}

/** Takes the place of the word that's being typed, so that it can be found in the parsed document. */
const CURSOR = 'the-cursor-is-here';

/**
 * The scheduler's configuration kind. The API server doesn't serve it, so its completions come from
 * scheduler-fields.ts.
 */
const SCHEDULER = { apiVersion: 'kubescheduler.config.k8s.io/v1', kind: 'KubeSchedulerConfiguration' };
const loadScheduler = () => load('the help for YAML', () => import('./scheduler-fields.ts'));

/** Returns the completions for the partial word between the offsets `from` and `to`. */
export async function suggestionsAt(file: string, from: number, to: number): Promise<Suggestion[]> {
  const [before, after] = [file.slice(0, from), file.slice(to).replace(/^[\w./-]+/, '')];
  const line = before.slice(before.lastIndexOf('\n') + 1);
  const manifestWith = (word: string): Manifest | undefined =>
    parseManifests(before + word + after).findLast(({ offset }) => offset <= from);
  const hasColon = after.startsWith(':');
  const mayBeKey = /^[\ufeff ]*(?:- +)*$|[{,] *$/.test(line);
  const fields = mayBeKey ? await fieldsAt(manifestWith(hasColon ? CURSOR : `${CURSOR}: `)) : [];
  if (fields.length === 0) return valuesAt(manifestWith(CURSOR));
  const isInBraces = /[{,] *$/.test(line);
  return fields.map(([label, type, field]) => ({
    label,
    field,
    detail: type ? describeGoType(type) : 'text',
    apply: hasColon ? label : `${label}:${isInBraces ? ' ' : afterColon(type, line.length)}`,
  }));
}

/** Returns the text to insert after a field's colon: a space, or a new line for a list or an object. */
function afterColon(type: Pick<GoType, 'kind'> | undefined, column: number): string {
  const newLine = `\n${' '.repeat(column)}`;
  if (type?.kind === 'list') return `${newLine}- `;
  return type?.kind === 'struct' || type?.kind === 'map' ? `${newLine}  ` : ' ';
}

const keysOf = (map: YAMLMap): string[] => map.items.map(({ key }) => textOf(key));

type FieldSuggestion = readonly [name: string, type?: Pick<GoType, 'kind'>, field?: ManifestField];

/** Returns the fields that can still be added to the map at the cursor. */
async function fieldsAt(manifest: Manifest | undefined): Promise<FieldSuggestion[]> {
  const top = manifest?.document.contents;
  if (!manifest || !isMap(top)) return [];
  if (manifest.kind === SCHEDULER.kind) return (await loadScheduler()).schedulerFields(top, CURSOR);
  const root = typeOfKind(manifest);
  if (!root)
    return keysOf(top).includes(CURSOR)
      ? ['apiVersion', 'kind'].flatMap((name) => (top.has(name) ? [] : [[name]]))
      : [];
  for (const { node, type } of typedNodes(top, root)) {
    if (type.kind !== 'struct' || !isMap(node) || !keysOf(node).includes(CURSOR)) continue;
    return [...type.fields].flatMap(([name, field]) =>
      node.has(name) ? [] : [[name, field.type, { apiVersion: manifest.apiVersion, struct: type, name }]],
    );
  }
  return [];
}

/** The field whose name is at this offset, and where that name is. */
export function fieldNameAt(
  file: string,
  at: number,
): (ManifestField & { from: number; to: number }) | undefined {
  const manifest = parseManifests(file).findLast(({ offset }) => offset <= at);
  const root = manifest && typeOfKind(manifest);
  if (!root) return undefined;
  for (const { node, type } of typedNodes(manifest.document.contents, root)) {
    if (type.kind !== 'struct' || !isMap(node)) continue;
    for (const { key } of node.items) {
      const [from = 0, to = -1] = ((isNode(key) && key.range) || []).map((each) => each + manifest.offset);
      const name = textOf(key);
      if (from <= at && at <= to && type.fields.has(name))
        return { apiVersion: manifest.apiVersion, struct: type, name, from, to };
    }
  }
  return undefined;
}

async function valuesAt(manifest: Manifest | undefined): Promise<Suggestion[]> {
  if (!manifest) return [];
  const { apiVersion, kind, document } = manifest;
  const labeled = (labels: readonly string[]): Suggestion[] =>
    [...new Set(labels)].filter(Boolean).map((label) => ({ label }));
  const all = [...kinds, SCHEDULER];
  if (kind === CURSOR)
    return labeled(all.flatMap((each) => (apiVersion && each.apiVersion !== apiVersion ? [] : each.kind)));
  if (apiVersion === CURSOR)
    return labeled(all.flatMap((each) => (kind && each.kind !== kind ? [] : each.apiVersion)));
  if (kind === SCHEDULER.kind)
    return labeled((await loadScheduler()).schedulerValues(document.contents, CURSOR));
  const root = typeOfKind(manifest);
  const { type, owner } =
    (root && [...typedNodes(document.contents, root)].find(({ node }) => textOf(node) === CURSOR)) ?? {};
  if (type?.kind === 'bool') return labeled(['true', 'false']);
  if (type?.kind !== 'string' || !owner) return [];
  return labeled((await loadEnumLookup(apiVersion))(owner.struct, owner.field) ?? []);
}
