/**
 * Identifies and skips the tokens of a YAML text, with go-yaml's error messages. grammar.ts checks their
 * order. A YAML 1.2 parser reads the text later, so we insert spaces where it would differ from go-yaml.
 */
import type { Position } from './position.ts';
import { skipBlockScalar, skipPlain, skipQuoted } from './scalar-extent.ts';

type Indicator = '[' | ']' | '{' | '}' | ',' | '-' | '?' | ':';
type Boundary = 'end' | 'directive' | '---' | '...';
export type YamlToken =
  Indicator | Boundary | 'alias' | 'anchor' | 'tag' | 'plain' | 'quoted' | 'block scalar';

const byFirstCharacter: Readonly<Record<string, YamlToken>> = {
  '[': '[',
  ']': ']',
  '{': '{',
  '}': '}',
  ',': ',',
  '*': 'alias',
  '&': 'anchor',
  '!': 'tag',
  '"': 'quoted',
  "'": 'quoted',
};

const tag = /!(?:<[\w;/?:@&=+$,.!~*'()[\]%-]*>?|[\w;/?:@&=+$,.!~*'()[\]%-]*)/y;

/**
 * Returns the type of the token that starts here. Throws a ParseError if no token can start with this
 * character.
 */
export function tokenAt(here: Position): YamlToken {
  const { character } = here;
  if (character === undefined) return 'end';
  if (character === '%' && here.column === 0) return 'directive';
  if (here.isAtDocumentMark) return character === '-' ? '---' : '...';
  const inBrackets = here.brackets > 0;
  if (character === '-' && here.isBlank(1)) return '-';
  if ((character === '?' || character === ':') && (inBrackets || here.isBlank(1))) return character;
  if ('|>'.includes(character) && !inBrackets) return 'block scalar';
  if ('\t|>%@`'.includes(character)) here.fail('found character that cannot start any token');
  return byFirstCharacter[character] ?? 'plain';
}

/** Moves past one token. Returns the text of a directive or tag, or the name of an anchor or alias. */
export function skipToken(here: Position, indent: number): string {
  const token = tokenAt(here);
  const isBlockIndicator = here.brackets === 0 && (token === '?' || token === ':');
  if (!isBlockIndicator) here.startsEntry = ['[', '{', ',', '-', 'block scalar'].includes(token);
  if (token === 'directive') return takeDirective(here);
  if (token === 'tag') return takeTag(here);
  if (token === 'anchor' || token === 'alias') return takeName(here);
  if (token === 'plain') skipPlain(here, indent);
  else if (token === 'quoted') skipQuoted(here, indent);
  else if (token === 'block scalar') skipBlockScalar(here, indent);
  else if (token !== 'end') here.at += token.length;
  if (token === '[' || token === '{') here.brackets++;
  if ((token === ']' || token === '}') && here.brackets > 0) here.brackets--;
  // Insert a space, because YAML 1.2 would read `?a` as a scalar.
  if (token === '?' && !here.isBlank()) here.insert(' ');
  return '';
}

/** Moves past white space and comments. A tab can't come before an entry, because its width is ambiguous. */
export function skipSpace(here: Position, indent: number): void {
  for (;;) {
    here.consume(here.startsEntry && here.brackets === 0 ? / */y : /[ \t]*/y);
    // In YAML 1.2, a comment needs a space before it.
    if (here.character === '#' && !here.isBlank(-1)) here.insert(' ');
    here.consume(/#[^\n]*/y);
    if (!here.consumeLineBreak()) break;
    if (here.brackets > 0) here.indentPast(indent);
    else here.startsEntry = true;
  }
  // go-yaml's messages put the end of the text on a line of its own.
  if (here.character === undefined && here.column > 0) {
    here.line++;
    here.lineStart = here.at;
  }
}

function takeName(here: Position): string {
  const name = here.consume(/[&*][\w-]+(?![^ \t\n?:,\]}%@`])/y).slice(1);
  if (name === '') here.fail('did not find expected alphabetic or numeric character');
  // Insert a space, because YAML 1.2 would read a following colon as part of the name.
  if (!here.isBlank()) here.insert(' ');
  return name;
}

function takeTag(here: Position): string {
  const text = here.consume(tag);
  if (text.startsWith('!<') && !/^!<.+>$/.test(text)) here.fail("did not find the expected '>'");
  if (/^![\w-]*!$/.test(text)) here.fail('did not find expected tag URI');
  if (!here.isBlank()) here.fail('did not find expected whitespace or line break');
  return text;
}

/** Patterns that a directive must match, each with its error message. The first mismatch is reported. */
const directiveRules: readonly (readonly [RegExp, string])[] = [
  [/^%[\w-]/, 'could not find expected directive name'],
  [/^%[\w-]+(?:[ \t]|$)/, 'found unexpected non-alphabetical character'],
  [/^%(?:YAML|TAG)(?![\w-])/, 'found unknown directive name'],
];
const tagRules: typeof directiveRules = [[/^!(?:[\w-]*!)?[ \t]+\S+$/, "did not find expected '!'"]];
const versionRules: typeof directiveRules = [
  [/^\d/, 'did not find expected version number'],
  [/^\d+\./, "did not find expected digit or '.' character"],
  [/^\d+\.\d/, 'did not find expected version number'],
  [/^\d\d?\.\d\d?(?!\d)/, 'found extremely long version number'],
  [/^\d+\.\d+$/, 'did not find expected comment or line break'],
];

/** Returns the directive's name and its first word, such as `%YAML 1.1`. */
function takeDirective(here: Position): string {
  const check = (text: string, rules: typeof directiveRules): void => {
    for (const [pattern, problem] of rules) if (!pattern.test(text)) here.fail(problem);
  };
  const line = here.consume(/[^\n]*/y);
  check(line, directiveRules);
  const name = line.startsWith('%TAG') ? '%TAG' : '%YAML';
  const parameters = line.slice(name.length).replace(/#.*/s, '').trim();
  check(parameters, name === '%TAG' ? tagRules : versionRules);
  return `${name} ${parameters.split(/[ \t]/, 1)[0]}`;
}
