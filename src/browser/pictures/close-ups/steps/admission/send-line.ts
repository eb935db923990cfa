/**
 * Reads and writes the options of the `cluster.sendEach('objects.yaml', …)` call in a workbench's program.
 */
import { searchCode } from '../../../../../explain/code/search-code.ts';
import { literal } from '../../places/literal.ts';
import { formatLiteral, LITERAL, parseLiteral } from '../../places/literal-text.ts';
import {
  AmbiguousSettingError,
  type Place,
  type Places,
  type Setting,
  type Settings,
  uniqueMatch,
} from '../../places/place.ts';

const START = "display(await cluster.sendEach('objects.yaml'";

const defaults: Settings = { request: 'create', user: '', groups: [], extra: [] };

/** Formats the `extra` setting as code: `['key=a', 'key=b']` becomes `{ 'key': ['a', 'b'] }`. */
function formatExtra(pairs: Setting): string {
  const lists = new Map<string, string[]>();
  for (const pair of [pairs].flat()) {
    const [key = '', ...value] = `${pair}`.split('=');
    lists.set(key.trim(), [...(lists.get(key.trim()) ?? []), value.join('=').trim()]);
  }
  return `{ ${[...lists].map(([key, values]) => `${formatLiteral(key)}: ${formatLiteral(values)}`).join(', ')} }`;
}

const ENTRY = `(${LITERAL}|\\w+) : (${LITERAL})`;
const EXTRA = new RegExp(`extra : \\{ (?:${ENTRY} (?:, )?)*\\}`);

/** Parses the entries of the `extra` option. `source` is the statement's tokens, joined with spaces. */
const parseExtra = (source: string): [key: string, values: Setting][] =>
  [...(EXTRA.exec(source)?.[0] ?? '').matchAll(new RegExp(ENTRY, 'g'))].map(([, key = '', values = '']) => [
    /^\w/.test(key) ? key : `${parseLiteral(key)}`,
    parseLiteral(values),
  ]);

function formatStatement(options: Settings): string {
  const fields = Object.entries(options)
    .filter(([name, value]) => `${value}` !== `${defaults[name]}`)
    .map(([name, value]) => `  ${name}: ${(name === 'extra' ? formatExtra : formatLiteral)(value)},\n`);
  return `${START}${fields.length > 0 ? `, {\n${fields.join('')}}` : ''}));`;
}

const placeOf = (name: string): Place => ({
  find(text) {
    const code = searchCode(text);
    const start = uniqueMatch(
      code.text,
      code.matches(START).filter(({ isCode }) => isCode),
    );
    if (!start) return undefined;
    const [first, last] = code.statementAround(start.first);
    const tokens = code.tokens.slice(first, last + 1).map((token) => token.text);
    const source = tokens.join(' ');
    const range = code.rangeOf(first, last);
    const extra = parseExtra(source);
    const pairs = extra.flatMap(([key, values]) => [values].flat().map((value) => `${key}=${value}`));
    const explicit = Object.keys(defaults).flatMap((key) => {
      const value =
        key === 'extra' && EXTRA.test(source)
          ? pairs
          : literal(`${key}: `).find(source.replace(EXTRA, ''))?.value;
      return value === undefined ? [] : [[key, value]];
    });
    // Give up if the statement has other code or unknown options, because rewriting it would lose them.
    if (
      first < start.first ||
      tokens.filter((token) => token === ':').length > explicit.length + extra.length
    )
      throw AmbiguousSettingError.edited(text, start.range[0]);
    const options: Settings = { ...defaults, ...Object.fromEntries(explicit) };
    return {
      value: options[name] ?? '',
      range: explicit.some(([key]) => key === name) ? range : undefined,
      write: (value) => code.replace(range, formatStatement({ ...options, [name]: value })),
    };
  },
});

export const sendEachSettings: Places = Object.fromEntries(
  Object.keys(defaults).map((name) => [name, placeOf(name)]),
);
