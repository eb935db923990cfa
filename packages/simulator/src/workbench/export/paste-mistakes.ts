/** Says why pasted text can't be read: it's a template, it has a stray line or character, or it isn't YAML. */
import { findPastedInYaml } from '../../api/encoding/pasted-characters.ts';
import { InputError } from './shape.ts';

/** An error in pasted text. Its message marks code with backticks, and never quotes the text. */
export class PasteError extends InputError {
  /** The line of the error, counting from 1. */
  readonly line: number;
  /** The parser's original message, which may quote the text. */
  readonly quote: string | undefined;

  constructor(message: string, line: number, quote?: string) {
    super(message);
    this.line = line;
    this.quote = quote;
  }
}

interface Document {
  readonly text: string;
  readonly firstLine: number;
}

/**
 * Turns a parser's message into a PasteError that names the likely cause. `whole` is the text of all
 * documents.
 */
export function syntaxError({ text, firstLine }: Document, parserMessage: string, whole: string): PasteError {
  const inner = Number(/line (\d+)/.exec(parserMessage)?.[1] ?? 1);
  const line = firstLine - 1 + inner;
  const quote = parserMessage.replace(/line \d+/, `line ${line}`);
  const cause = findInvalidCharacter(text, firstLine, inner) ?? findStrayLine(text, firstLine);
  if (cause) return new PasteError(cause.message, cause.line, quote);
  const isTemplate = withoutBlockStrings(text).split('\n').some(isTemplateLine);
  return new PasteError(
    isTemplate ? templateAdvice(whole) : "That isn't valid YAML. Check the indentation near this line.",
    line,
    quote,
  );
}

/** Throws a PasteError for a document that's valid YAML, but doesn't mean what it seems to. */
export function checkValue({ text, firstLine }: Document, value: unknown, whole: string): void {
  // ytt's templates have their values in comments.
  if (/^#@ load\(/m.test(text)) throw new PasteError(templateAdvice(whole), firstLine);
  // YAML takes a no-break space for a letter, so it can end up in a key without an error.
  const isOdd = ODD_SPACE.test(text) && (typeof value === 'string' || hasOddName(value));
  const space = isOdd && findInvalidCharacter(text, firstLine);
  if (space) throw new PasteError(space.message, space.line);
}

const HELM = /\{\{[^}\n]{0,200}(?:\.(?:Values|Release|Chart|Capabilities|Files)\b|\binclude "|\bnindent\b)/;

/** Returns advice on how to render a template, with specific advice for Helm. */
const templateAdvice = (text: string): string =>
  HELM.test(text)
    ? 'This looks like a Helm template. Run `helm template` on the chart, and use its output.'
    : 'This looks like a template. Render it as you do before you deploy, and use the result.';

/** Whether a line has a template's expression outside quotes, a statement such as `{% if %}`, or only a variable. */
const isTemplateLine = (line: string): boolean =>
  /^[^"'#]*(?:\{\?? ?\{|\{%|\{#|<%|%\{)|"\{\{[^}]*"|^\s*\$\{?\w[^:]*$/.test(line);

/** Removes block strings (`|` and `>`), where template syntax is ordinary text, as in Prometheus's rules. */
const withoutBlockStrings = (part: string): string =>
  part.replace(/^( *)\S.* [|>][+-]? *\n(?:\1 .*\n|\n)*/gm, '');

const COMMAND = /^(?:(?:[^\s#]\S* ){0,3}\S*[$%>❯] ?)?(?:kubectl|k|oc|helm|kustomize|cat) [^:]/;
const JSON_COMMENT = /^(?:[^"]|"(?:[^"\\]|\\.)*")*?(?<!:)\/[/*]/;

export const describeJsonComment = (line: number): string =>
  `Line ${line} has a comment, which JSON doesn't allow. Remove it.`;

/** Finds a shell command that was copied along with its output, or a comment in JSON. */
function findStrayLine(part: string, firstLine: number): { message: string; line: number } | undefined {
  const isJson = /^\s*(?:\/[/*].*\s*)*[{[]/.test(part);
  for (const [index, text] of part.split('\n').entries()) {
    const line = firstLine + index;
    if (COMMAND.test(text))
      return { message: `Line ${line} is a command. Remove it, and keep only what it printed.`, line };
    if (isJson && JSON_COMMENT.test(text)) return { message: describeJsonComment(line), line };
  }
  return undefined;
}

const ODD_SPACE = /[\u00a0\u2000-\u200b\u202f\u3000]/;

/** Whether a key or a name has a special space. Other values may have one on purpose. */
const hasOddName = (value: unknown): boolean =>
  typeof value === 'object' &&
  Object.entries(value ?? {}).some(
    ([key, inner]) =>
      ODD_SPACE.test(/^(name|namespace|image)$/.test(key) ? String(inner) : key) || hasOddName(inner),
  );

/**
 * Finds a pasted character, or a tab where YAML needs a space. Tabs are valid in an embedded script, so they
 * only count within a line of `errorLine`.
 */
export function findInvalidCharacter(
  part: string,
  firstLine: number,
  errorLine = Number.NaN,
): { message: string; line: number } | undefined {
  const tab = part
    .split('\n')
    .findIndex((text, at) => Math.abs(at + 1 - errorLine) <= 1 && /^[ -]*\t/.test(text));
  const pasted = findPastedInYaml(part);
  if (tab < 0 && !pasted) return undefined;
  const line = firstLine + (tab < 0 && pasted ? pasted.line - 1 : tab);
  const what =
    tab < 0
      ? `has ${pasted?.description}`
      : "is indented with a tab, which YAML doesn't allow. Replace each tab with spaces.";
  return { message: `Line ${line} ${what}`, line };
}
