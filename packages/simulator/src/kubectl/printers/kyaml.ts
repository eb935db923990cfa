/**
 * KYAML: YAML in braces, with strings in quotes and a comma after each item. Source: sigs.k8s.io/yaml/kyaml/kyaml.go.
 */
const indentation = (level: number): string => '  '.repeat(level);

export const toKyaml = (value: unknown): string => `---\n${formatValue(value, 0)}\n`;

function formatValue(value: unknown, level: number): string {
  if (Array.isArray(value)) return formatSequence(value, level);
  if (typeof value === 'object' && value !== null)
    return formatMapping(value as Record<string, unknown>, level);
  return typeof value === 'string' ? formatString(value, level + 1) : String(value);
}

function formatSequence(items: readonly unknown[], level: number): string {
  if (items.length === 0) return '[]';
  // Lists of objects open and close on the same lines as their items.
  if (items.every((item) => typeof item === 'object' && item !== null))
    return `[${items.map((item) => formatValue(item, level)).join(', ')}]`;
  const lines = items.map((item) => `${indentation(level + 1)}${formatValue(item, level + 1)},\n`);
  return `[\n${lines.join('')}${indentation(level)}]`;
}

function formatMapping(fields: Readonly<Record<string, unknown>>, level: number): string {
  const entries = Object.entries(fields).filter(([, value]) => value !== undefined);
  if (entries.length === 0) return '{}';
  const lines = entries.map(
    ([key, value]) => `${indentation(level + 1)}${keyText(key)}: ${formatValue(value, level + 1)},\n`,
  );
  return `{\n${lines.join('')}${indentation(level)}}`;
}

/** Matches unquoted words that YAML might not read as strings, such as `no` or `1.5`. */
const ambiguous =
  /^(?:null|~|true|false|t|f|y|yes|on|n|no|off|[+-]?(?:0[box])?[\da-f_]*\d[\da-f_]*|[+-]?[\d_]*\.?[\d_]+(?:e[+-]?\d+)?|\d+(?::\d+)+|[+-]?\.inf|\.nan|\d{4}-\d\d?-\d\d?.*)$/i;

const keyText = (key: string): string =>
  /^[\p{L}\p{N}_](?:[\p{L}\p{N}_./-]*[\p{L}\p{N}_])?$/u.test(key) && !ambiguous.test(key)
    ? key
    : JSON.stringify(key);

const escapes: Readonly<Record<string, string>> = {
  '"': '"',
  '\\': '\\',
  '\0': '0',
  '\x07': 'a',
  '\b': 'b',
  '\v': 'v',
  '\f': 'f',
  '\r': 'r',
  '\x1b': 'e',
  '\x85': 'N',
  '\xa0': '_',
  '\u2028': 'L',
  '\u2029': 'P',
};

/** Escapes quotes, backslashes and unprintable characters for a YAML string. Tabs stay as they are. */
const escaped = (part: string): string =>
  part.replace(/["\\]|[^\p{L}\p{M}\p{N}\p{P}\p{S} \t]/gu, (char) => {
    const code = char.codePointAt(0) ?? 0;
    const [letter, digits] = code < 0x80 ? ['x', 2] : code < 0x1_0000 ? ['u', 4] : ['U', 8];
    return `\\${escapes[char] ?? letter + code.toString(16).padStart(digits, '0')}`;
  });

const FOLD = '\\\n';

/**
 * Quotes a string. A multi-line string is folded over several lines. Each starts with a space, or with a
 * backslash that preserves its leading whitespace.
 */
function formatString(value: string, level: number): string {
  if (!value.includes('\n')) return `"${escaped(value)}"`;
  const lines = value.split('\n');
  const last = lines.pop() ?? '';
  const start = (line: string): string => `${indentation(level)}${/^\s/.test(line) ? '\\' : ' '}`;
  const whole = lines.map((line) => `${start(line)}${escaped(line)}\\n${FOLD}`).join('');
  const rest = last ? `${start(last)}${escaped(last)}${FOLD}` : '';
  return `"${FOLD}${whole}${rest}${indentation(level)}"`;
}
