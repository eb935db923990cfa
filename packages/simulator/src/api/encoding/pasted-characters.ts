/**
 * Finds the characters that web pages, chats and word processors put in place of ASCII. YAML and shells take
 * them for letters, so the error that follows blames something else.
 */

export interface PastedCharacter {
  readonly index: number;
  /** The character's line, counting from 1. */
  readonly line: number;
  /** Names the character, and says what to do. It completes a sentence such as "Line 4 has …". */
  readonly description: string;
}

const kinds: readonly (readonly [characters: RegExp, name: string, advice: string])[] = [
  [/[\u00a0\u202f]/, 'a no-break space', 'Replace each one with an ordinary space.'],
  [/\p{Zs}/u, 'a special space', 'Replace each one with an ordinary space.'],
  [/[\u200b\u2060\ufeff]/, 'a zero-width space', 'Delete it, or retype the line.'],
  [/\p{Cf}/u, 'an invisible character', 'Delete it, or retype the line.'],
  [/[‘’‚“”„]/, 'a curly quote', 'Replace each one with a straight quote.'],
  [/–/, 'an en dash', 'Replace it with - or --.'],
  [/—/, 'an em dash', 'Replace it with - or --.'],
  [/[\u2010-\u2012\u2212]/, 'a special dash', 'Replace it with -.'],
];

/** An invisible character after ASCII, or a dash inside a name. Emoji and other scripts need invisible joiners. */
const ANYWHERE = String.raw`\p{Cf}(?<=[\0-~].|^.)|[\u2010-\u2013](?<=[a-z].)(?=[a-z])`;
const LOOKALIKE = String.raw`(?! )[\p{Zs}‘’‚“”„\u2010-\u2014\u2212]`;
/** What precedes a key or a value on its line, also inside `[…]` and `{…}`. Further on, a lookalike may be prose. */
const BEFORE_VALUE = String.raw`^[ -]*(?:"?[\w./-]+"?: *)?(?:[[{](?:.{0,200}[:,[{])? *)?`;

const inYaml = RegExp(String.raw`${ANYWHERE}|${LOOKALIKE}(?<=${BEFORE_VALUE}.)|(?! )\p{Zs}$`, 'mu');
const inCommand = RegExp(String.raw`${ANYWHERE}|(?! )\p{Zs}|${LOOKALIKE}(?<=^.|[\s=:,'[{(-].)`, 'mu');

/** Matches a block string (`|` or `>`) or a comment, which can hold any text. */
const FREE_TEXT = /(?<=^( *)\S.* )[|>][+-]? *\r?\n(?:\1 .*\r?\n?|\r?\n)*|(?<!\S)#.*|(?<![\s\S])\ufeff/gm;

export const findPastedInYaml = (text: string): PastedCharacter | undefined =>
  /[^\0-~]/.test(text)
    ? find(
        inYaml,
        text.replace(FREE_TEXT, (free) => free.replace(/./g, ' ')),
      )
    : undefined;

/** Searches a command line, up to any here-document. */
export const findPastedInCommand = (line: string): PastedCharacter | undefined =>
  find(inCommand, line.replace(/(<<.*)\n[\s\S]*/, '$1'));

function find(pattern: RegExp, text: string): PastedCharacter | undefined {
  const { 0: character = '', index = 0 } = pattern.exec(text) ?? {};
  const [, name, advice] = kinds.find(([characters]) => characters.test(character)) ?? [];
  if (!name) return undefined;
  const code = character.codePointAt(0)?.toString(16).toUpperCase().padStart(4, '0');
  const description = `${name} (U+${code}), which often comes from a web page or a chat. ${advice}`;
  return { index, line: text.slice(0, index).split('\n').length, description };
}
