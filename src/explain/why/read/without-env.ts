/** Cuts the fields that often hold passwords out of pasted YAML or JSON. The rest keeps its comments and indentation. */
import { isCollection, isNode, isPair, isScalar, type Pair, parseDocument, visit, type YAMLMap } from 'yaml';
import { documentsIn } from '../../../engine/export/pasted-yaml.ts';
import { InputError } from '../../../engine/export/shape.ts';
import { unwrapped } from '../../../engine/export/wrappers.ts';

const CHARACTERS_MAX = 500_000;
/** The keys of these maps are the reader's own, such as the label `env`. */
const LABELS = /^(?:labels|matchLabels|nodeSelector|selector)$/;
const LEFT_OVER =
  /^[^#\n]*(?:\b(?:env|command|args)["']?\s*:\s*(?:#.*\s*)*(?:\[|-\s)|last-applied-configuration["']?\s*:)/m;

/** `removed` names the fields. Throws an InputError if the text is too broken to find where one of them ends. */
export function withoutEnv(pasted: string): { text: string; removed: string[] } {
  if (pasted.length > CHARACTERS_MAX)
    throw new InputError('It’s too long. For a whole cluster, use kubectl get nodes,pods -A -o yaml.');
  const lines = pasted.replace(/\r+\n?/g, '\n').replace(/[\u00a0\u202f]/g, ' ');
  const removed = new Set<string>();
  const documents = documentsIn(/^\s*(?:apiVersion|kind):/.test(lines) ? lines : (unwrapped(lines) ?? lines));
  const text = documents.map((each) => each.separator + cleaned(each.text, removed)).join('');
  if (LEFT_OVER.test(text))
    throw new InputError(
      'It isn’t valid YAML, so we couldn’t take out env, command and args, which can hold passwords. Copy the whole object.',
    );
  return { text, removed: [...removed].sort() };
}

function cleaned(text: string, removed: Set<string>): string {
  const cuts: (readonly [from: number, to: number, insert?: string])[] = [];
  const startOf = ({ key }: Pair): number => (isNode(key) && key.range?.[0]) || 0;
  const endOf = ({ key, value }: Pair): number =>
    text.slice(0, [value, key].find(isNode)?.range?.[1]).trimEnd().length;
  visit(parseDocument(text, { uniqueKeys: false }), {
    Map(_, map: YAMLMap, path) {
      const parent = path.at(-1);
      if (isPair(parent) && LABELS.test(String(parent.key))) return;
      const { items } = map;
      const lastKept = items.findLastIndex((pair) => !nameToRemove(pair));
      for (const [at, pair] of items.entries()) {
        const name = nameToRemove(pair);
        if (!name) continue;
        removed.add(name);
        if (at < lastKept) cuts.push([startOf(pair), startOf(items[at + 1] as Pair)]);
        else if (at > 0) cuts.push([endOf(items[at - 1] as Pair), endOf(pair)]);
        else cuts.push([startOf(pair), endOf(pair), map.flow || !isPair(parent) ? '' : '{}']);
      }
      // What's inside a field that goes needs no cuts of its own.
      map.items = items.filter((pair) => !nameToRemove(pair));
    },
  });
  return cuts
    .sort(([a], [b]) => b - a)
    .reduce((rest, [from, to, insert = '']) => rest.slice(0, from) + insert + rest.slice(to), text);
}

function nameToRemove({ key, value }: Pair): string | undefined {
  const name = isScalar(key) ? String(key.value) : '';
  if (name.endsWith('last-applied-configuration')) return 'the last-applied annotation';
  return name === 'command' || name === 'args' || (name === 'env' && isCollection(value)) ? name : undefined;
}
