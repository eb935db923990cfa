/** Cuts the fields that often hold passwords out of pasted YAML or JSON. The rest keeps its comments and indentation. */
import {
  type Document,
  isCollection,
  isNode,
  isPair,
  isScalar,
  type Pair,
  parseDocument,
  visit,
  type YAMLMap,
} from 'yaml';
import { cleanLine, insideFences, isNoise } from '../../engine/export/pasted-text.ts';
import { documentsIn } from '../../engine/export/pasted-yaml.ts';
import { InputError } from '../../engine/export/shape.ts';
import { unwrapped } from '../../engine/export/wrappers.ts';

const CHARACTERS_MAX = 500_000;
/** The keys of these maps are the reader's own, such as the label `env`. */
const LABELS = /^(?:labels|matchLabels|nodeSelector|selector)$/;
/** One of the fields in any text, such as a string with JSON, a diff, or the output of `kubectl describe`. */
const FIELD =
  /(?<![\w:./]|\w-)(?:env|[Cc]ommand|[Aa]rgs|Environment)\\*["']? *:[ \t]*(?:\[|-\s|#|$)|last-applied-configuration["']? *:/m;
const COMMENTED_OUT = /^ *#[ #-]*(env|command|args):.*\n?(?: *#.*\n?)*/gm;

/** `removed` names the fields. Throws an InputError if the text is too broken to find where one of them ends. */
export function withoutEnv(pasted: string): { text: string; removed: string[] } {
  if (pasted.length > CHARACTERS_MAX)
    throw new InputError('It’s too long. For a whole cluster, use kubectl get nodes,pods -A -o yaml.');
  const removed = new Set<string>();
  const yaml = yamlIn(pasted).replace(COMMENTED_OUT, (_, name: string) => {
    removed.add(name);
    return '';
  });
  const text = documentsIn(yaml)
    .map((each) => each.separator + cleaned(each.text, removed))
    .join('');
  if (FIELD.test(text.replace(/^ *#.*/gm, '')))
    throw new InputError(
      'We couldn’t take out env, command and args, which can hold passwords. Copy the whole object, as kubectl get -o yaml prints it.',
    );
  return { text, removed: [...removed].sort() };
}

/** Without a chat's words, a terminal's prompts, or a quotation's marks. */
function yamlIn(pasted: string): string {
  const lines = pasted.split(/\r+\n?|\n/).map(cleanLine);
  const text = lines.join('\n');
  const isBare = /^\s*(?:apiVersion|kind):/.test(text);
  const code = isBare ? lines : (unwrapped(text)?.split('\n') ?? insideFences(lines));
  return code.filter((line) => line.startsWith('#') || !isNoise(line)).join('\n');
}

/** A text that doesn't parse stays as it is, because a cut could take a field's name and leave its values. */
function cleaned(own: string, removed: Set<string>): string {
  // A selection often starts after its first line's indentation.
  const second = (/\n( *)\S/.exec(own)?.[1] ?? '').slice(/^ *(?:- )?/.exec(own)?.[0].length);
  for (const split of [(text: string) => [text], partsOf])
    for (const indent of new Set(['', second, second.slice(2)])) {
      const parts = split(indent + own).map((text) => ({
        text,
        document: parseDocument(text, { uniqueKeys: false }),
      }));
      const isSound = parts.every(
        ({ document: { errors, contents } }) => errors.length === 0 && isCollection(contents),
      );
      if (!isSound) continue;
      return parts
        .map(({ text, document }) => cut(document, text, removed))
        .join('')
        .replace(indent, '');
    }
  return own;
}

/** Splits a YAML fragment at each line that's indented less than all lines before it, so that each part parses. */
function partsOf(text: string): string[] {
  const starts = [0];
  let least = Number.POSITIVE_INFINITY;
  for (const { 1: indent = '', 2: dash, index } of text.matchAll(/^( *)(?:(- )|[^\s#])/gm)) {
    const depth = indent.length + (dash ? 0.5 : 0);
    if (depth < least && Number.isFinite(least)) starts.push(index);
    least = Math.min(least, depth);
  }
  return starts.map((start, at) => text.slice(start, starts[at + 1]));
}

function cut(document: Document, text: string, removed: Set<string>): string {
  const cuts: (readonly [from: number, to: number, insert?: string])[] = [];
  const startOf = ({ key }: Pair): number => (isNode(key) && key.range?.[0]) || 0;
  const endOf = ({ key, value }: Pair): number =>
    text.slice(0, [value, key].find(isNode)?.range?.[1]).trimEnd().length;
  // A list's last entries may be commented out.
  const afterComments = (at: number): number => at + (/^(?:\s*#.*)*/.exec(text.slice(at))?.[0].length ?? 0);
  visit(document, {
    Map(_, map: YAMLMap, path) {
      const parent = path.at(-1);
      const field = isPair(parent) ? String(parent.key) : '';
      if (LABELS.test(field)) return;
      const { items } = map;
      const names = items.map((pair) => nameToRemove(pair, field));
      const lastKept = names.lastIndexOf(undefined);
      for (const [at, pair] of items.entries()) {
        const name = names[at];
        if (!name) continue;
        removed.add(name);
        const end = afterComments(endOf(pair));
        if (at < lastKept) cuts.push([startOf(pair), startOf(items[at + 1] as Pair)]);
        else if (at > 0) cuts.push([endOf(items[at - 1] as Pair), end]);
        else cuts.push([startOf(pair), end, map.flow || !field ? '' : '{}']);
      }
      // What's inside a field that goes needs no cuts of its own.
      map.items = items.filter((_pair, at) => !names[at]);
    },
  });
  let [kept, end] = ['', 0];
  for (const [from, to, insert = ''] of cuts.sort(([a], [b]) => a - b))
    [kept, end] = [kept + text.slice(end, from) + insert, Math.max(end, to)];
  return kept + text.slice(end);
}

/** The name to report if this key has to be removed. `field` is its parent's key, such as `annotations`. */
function nameToRemove({ key, value }: Pair, field: string): string | undefined {
  const name = isScalar(key) ? String(key.value) : '';
  const scalar = isScalar(value) ? value.value : null;
  if (name.endsWith('last-applied-configuration')) return 'the last-applied annotation';
  // Other tools, such as kapp, keep a copy of the object too.
  if (field === 'annotations' && FIELD.test(String(scalar))) return `the annotation ${name}`;
  return name === 'command' || name === 'args' || (name === 'env' && scalar === null) ? name : undefined;
}
