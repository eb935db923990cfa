/**
 * A program's settings are its top-level constants with a literal value on one line, such as `const weight = 3;`.
 * A close-up's controls read and rewrite those lines.
 */

export type Setting = boolean | number | string | readonly string[];
export type Settings = Readonly<Record<string, Setting>>;

const text = String.raw`'(?:[^'\\\n]|\\['\\])*'`;
const literal = String.raw`true|false|-?\d+(?:\.\d+)?|${text}|\[(?:${text}(?:, ?${text})*)?\]`;
const declarations = new RegExp(String.raw`^(const (\w+)(?::[^=\n]+)? = )(${literal})(?=;)`, 'gm');

export const settingsIn = (program: string): Settings =>
  Object.fromEntries(
    [...program.matchAll(declarations)].map(([, , name = '', value = '']) => [name, parseLiteral(value)]),
  );

/** The program with these values. A setting that it doesn't have is ignored. */
export const withSettings = (program: string, settings: Settings): string =>
  program.replace(declarations, (declaration, start: string, name: string) =>
    Object.hasOwn(settings, name) ? start + formatLiteral(settings[name] as Setting) : declaration,
  );

export const differsOnlyInSettings = (program: string, original: string): boolean =>
  withSettings(program, settingsIn(original)) === original;

/** Comments and settings don't count. Neither does a program that lacks `busyDay`, such as older saved work. */
export function hasEditedCode(program: string, original: string): boolean {
  const bare = (code: string): string => code.replace(declarations, '').replace(/\/\/.*|\s/g, '');
  return 'busyDay' in settingsIn(program) && bare(program) !== bare(original);
}

export const isSameSetting = (a: Setting | undefined, b: Setting | undefined): boolean =>
  JSON.stringify(a) === JSON.stringify(b);

export interface SettingLine {
  readonly name: string;
  /** Counted from 1. */
  readonly number: number;
  readonly text: string;
  /** Where its value starts and ends in the line. */
  readonly value: readonly [from: number, to: number];
}

export const settingLines = (program: string): SettingLine[] =>
  program.split('\n').flatMap((text, index) =>
    (text.startsWith('const ') ? [...text.matchAll(declarations)] : []).map(
      ([whole, start = '', name = '']): SettingLine => ({
        name,
        number: index + 1,
        text,
        value: [start.length, whole.length],
      }),
    ),
  );

function parseLiteral(source: string): Setting {
  if (source.startsWith("'")) return unquote(source);
  if (source.startsWith('[')) return (source.match(new RegExp(text, 'g')) ?? []).map(unquote);
  return JSON.parse(source.replace(/^(-?)0+(?=\d)/, '$1')) as boolean | number;
}

function formatLiteral(value: Setting): string {
  if (typeof value === 'object') return `[${value.map(formatLiteral).join(', ')}]`;
  return typeof value === 'string' ? `'${value.replace(/['\\]/g, '\\$&')}'` : String(value);
}

const unquote = (source: string): string => source.slice(1, -1).replace(/\\(.)/g, '$1');
