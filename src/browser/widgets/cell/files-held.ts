/** Says what a card's YAML files hold, before they leave the browser in a link or for the instructor. */
import { jsonIfValid } from '../../../engine/api/encoding/json-if-valid.ts';
import { isJsonObject } from '../../../engine/api/object.ts';
import { listed } from '../../../engine/display/listed.ts';
import { itemsOf, readPasted } from '../../../engine/export/pasted-yaml.ts';
import { isYaml } from '../../../runtime/card-text.ts';
import { type CellSource, tabsOf } from './source.ts';

export interface FilesHeld {
  /** Starts with "That includes". It's empty if the reader hasn't changed a YAML file. */
  readonly words: string;
  /** About Secrets and `env` values that aren't the book's. It never has a value. */
  readonly warning: string | undefined;
}

const NAMES_MAX = 3;

/** @param text all of the card's files (card-text.ts) */
export function whatFilesHold(source: CellSource, text: string): FilesHeld {
  const originals = tabsOf(source, source.original);
  const files = Object.entries(tabsOf(source, text))
    .filter(([name, content]) => isYaml(name) && content !== originals[name])
    .map(([name, content]) => ({ name, ...contentsOf(content, originals[name] ?? '') }));
  const warnings = files.flatMap(({ name, secrets }) => (secrets ? `${name} has ${secrets}.` : []));
  const names = files.map(({ name, kinds }) => (kinds ? `${name} (${kinds})` : name));
  return {
    words: files.length > 0 ? `That includes all of ${listed(names)}.` : '',
    warning:
      warnings.length > 0 ? `${warnings.join(' ')} Remove any passwords before you share it.` : undefined,
  };
}

function contentsOf(content: string, original: string): { kinds: string; secrets: string } {
  const objects = objectsIn(content);
  if (!objects) {
    const has = (pattern: RegExp): boolean => pattern.test(content);
    const found = [has(/kind\W+Secret/) && 'a Secret', has(/\benv\W*:/) && 'values in env'];
    return { kinds: '', secrets: listed(found.filter((each) => each !== false)) };
  }
  const counts = new Map<string, number>();
  for (const { kind } of objects) if (typeof kind === 'string') counts.set(kind, (counts.get(kind) ?? 0) + 1);
  const books = new Set([...secretsIn(objectsIn(original))].map((each) => JSON.stringify(each)));
  const added = [...secretsIn(objects)].filter((each) => !books.has(JSON.stringify(each)));
  const named = (where: Secret['where'], one: string, many: string): string[] => {
    const names = [...new Set(added.filter((each) => each.where === where).map(({ name }) => name))];
    return names.length > 0 ? [`${names.length > 1 ? many : one} ${listed(names, NAMES_MAX)}`] : [];
  };
  return {
    kinds: [...counts].map(([kind, count]) => `${count} ${count > 1 ? plural(kind) : kind}`).join(', '),
    secrets: [
      ...named('Secret', 'the Secret', 'the Secrets'),
      ...named('env', 'the env value', 'the env values'),
    ].join(', and '),
  };
}

const plural = (kind: string): string =>
  `${kind.replace(/(?<![aeo])y$/, 'ie').replace(/ss$/, 'sse')}s`.replace(/tss$/, 'ts');

/** Undefined if the text isn't valid. */
function objectsIn(content: string): Record<string, unknown>[] | undefined {
  try {
    return readPasted(content)
      .flatMap((document) => itemsOf(document.value).flatMap(({ value }) => value))
      .filter(isJsonObject);
  } catch {
    return undefined;
  }
}

interface Secret {
  readonly where: 'Secret' | 'env';
  readonly name: string;
  readonly value: unknown;
}

/** Looks at every depth, and into annotations that have a copy of their object. */
function* secretsIn(value: unknown): Generator<Secret> {
  if (typeof value === 'string' && value.startsWith('{')) yield* secretsIn(jsonIfValid(value));
  if (typeof value !== 'object' || value === null) return;
  const { kind, metadata, data, stringData, env } = value as Record<string, unknown>;
  if (kind === 'Secret' && (data ?? stringData))
    yield {
      where: 'Secret',
      name: String(Object(metadata).name ?? 'without a name'),
      value: [data, stringData],
    };
  for (const each of Array.isArray(env) ? env : [])
    if (each?.value) yield { where: 'env', name: String(each.name), value: each.value };
  for (const inner of Object.values(value)) yield* secretsIn(inner);
}
