/** Puts a starter into the reader's program, and keeps the rest of their text. */
import { isYaml, joinFiles, splitFiles } from '../../../runtime/card-text.ts';
import { type Places, settingsIn, withSettings } from '../../pictures/close-ups/settings.ts';
import type { Starter } from './source.ts';

/** If the reader's text has no place for it, as when a brace is missing, it goes into the book's program, with their settings and YAML. */
export function withStarter(before: string, original: string, starter: Starter, places?: Places): string {
  const text = withSettings(before, starter.settings ?? {}, places);
  const hasImports = importedNames(original).every((name) => importedNames(text).includes(name));
  const own = hasImports ? replaceDeclarations(text, starter) : undefined;
  if (own) return own;
  const { first, others } = splitFiles(withSettings(original, settingsIn(text, places), places));
  return (
    replaceDeclarations(joinFiles({ first, others: { ...others, ...splitFiles(text).others } }), starter) ??
    text
  );
}

const importedNames = (text: string): string[] =>
  text
    .match(/^import [^;]*/gm)
    ?.join()
    .match(/\w+/g) ?? [];

function replaceDeclarations(program: string, { declarations }: Starter): string | undefined {
  let { first: text, others } = splitFiles(program);
  for (const { name, code, isHelper } of declarations) {
    if (isYaml(name)) {
      if (!(name in others)) return undefined;
      others = { ...others, [name]: code };
      continue;
    }
    const start = startOf(text, name, code.startsWith('//'));
    if (!start && isHelper) {
      const next = startOf(text, declarations.find((each) => !each.isHelper)?.name, true);
      if (!next) return undefined;
      text = `${text.slice(0, next.index)}${code}\n${text.slice(next.index)}`;
      continue;
    }
    const end = start && endOfDeclaration(text, start.index + start[0].length);
    if (!end) return undefined;
    text = text.slice(0, start.index) + code + text.slice(end);
  }
  return joinFiles({ first: text, others });
}

function startOf(text: string, name: string | undefined, withComments: boolean): RegExpExecArray | null {
  const comments = withComments ? String.raw`(?://.*\n)*` : '';
  return new RegExp(String.raw`^${comments}(?:async )?(?:function|const|let) ${name}\b`, 'm').exec(text);
}

/** Comments, strings, escapes, brackets, and line breaks before a line that isn't indented. A parser would refuse half-typed code. */
const TOKENS = /\/\/.*|\/\*[\s\S]*?\*\/|(['"])(?:\\.|.)*?\1|`(?:\\.|[^`])*`|\\.|[()[\]{};]|\n(?![ \t{])|$/g;

function endOfDeclaration(text: string, from: number): number | undefined {
  let depth = 0;
  for (const { 0: token, index } of text.slice(from).matchAll(TOKENS)) {
    if (/^[([{]/.test(token)) depth++;
    else if (/^[)\]}]/.test(token)) depth--;
    else if (depth === 0 && /^[;\n]?$/.test(token)) return from + index + token.trim().length;
  }
  return undefined;
}
