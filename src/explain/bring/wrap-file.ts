/** Turns a chapter's admission.ts or scheduler.ts into a self-contained webhook or plugin. */
import { normalizeLineEndings } from '../../runtime/line-endings.ts';
import { relativeImports } from '../../runtime/scan-code.ts';
import { searchCode } from '../code/search-code.ts';
import { type Statement, splitStatements } from '../code/statements.ts';
import {
  type BringableFile,
  ENGINE_IMPORT,
  SUPPLIED_TYPES,
  SUPPLIED_VALUES,
  type Wrapper,
  wrappers,
} from './wrappers.ts';

export type WrapResult =
  | {
      readonly code: string;
      /** The number of lines in `code` above the reader's part. */
      readonly linesAbove: number;
      /** The declarations that the reader wrote or changed, but that `code` lacks, such as `schedule`. */
      readonly leftOut: readonly string[];
    }
  /** Why the file can't be wrapped, and what to do about that. */
  | { readonly obstacle: string };

/**
 * @param original the book's version of `code`
 * @param keepsLines replaces dropped code with spaces, so that each of the reader's lines moves by `linesAbove`
 */
export function wrapFile(
  file: BringableFile,
  code: string,
  original: string,
  keepsLines = false,
  wrapper: Wrapper = wrappers[file],
): WrapResult {
  const source = normalizeLineEndings(code.replace(/^\uFEFF/, ''));
  // An unclosed string hides the rest of its line, so it's the likelier cause of what seems to be missing.
  const refuse = (obstacle: string): WrapResult => ({ obstacle: describeUnclosedString(source) ?? obstacle });
  if ((searchCode(source).parents.at(-1) ?? -1) >= 0)
    return refuse('One of its brackets is never closed. Fix that first.');
  const statements = splitStatements(source);
  const imports = statements.filter(({ isImport, text }) => isImport && relativeImports(text).length > 0);
  const own = statements.filter((each) => !imports.includes(each));
  const { localNames, missing } = readImports(imports, wrapper);

  const exportLists = own.filter(isExportList).map(tokensOf).join(' ');
  const calls = wrapper.calls.map((name) => {
    const local = new RegExp(`(\\S+) as ${name} `).exec(exportLists)?.[1] ?? name;
    localNames.set(name, local);
    return local;
  });
  const absent = calls.find((name) => !own.some(({ names }) => names.includes(name)));
  if (absent) return refuse(`It doesn’t define a function called ${absent}. Add one first.`);

  const dependents = findDependents(own, missing);
  for (const [{ names }, needed] of dependents)
    if (names.length === 0 || names.some((name) => calls.includes(name)))
      return refuse(
        `It needs ${needed}, which only the chapters have. Define what it needs in the same file.`,
      );
  const dropped = own.filter(
    (each) => dependents.has(each) || (file === 'scheduler.ts' && each.names.includes('schedule')),
  );
  // An export list could name something that's dropped, and the wrapper doesn't need it.
  const kept = own.filter((each) => !dropped.includes(each) && !isExportList(each));
  const exported = kept.filter((each) => tokensOf(each).startsWith('export ')).flatMap(({ names }) => names);
  const reserved = exported.find((name) => wrapper.code.match(/(?<=^export const \$)\w+/gm)?.includes(name));
  if (reserved)
    return { obstacle: `It exports ${reserved}, which means something else here. Rename it first.` };

  const drop = keepsLines ? ({ text }: Statement): string => text.replace(/./g, ' ') : commentsAround;
  const body = statements.map((each) => (kept.includes(each) ? each.text : drop(each))).join('');
  const bookStatements = splitStatements(original).map(tokensOf);
  return {
    ...surround(
      keepsLines ? body : body.trim(),
      wrapper,
      localNames,
      kept.flatMap(({ names }) => names),
    ),
    leftOut: dropped.filter((each) => !bookStatements.includes(tokensOf(each))).flatMap(({ names }) => names),
  };
}

/** Matches a closed string, or a closed regular expression with its flags. */
const CLOSED_LITERAL = /^(.)(?:[^\\]|\\.)*\1[a-z]*$/s;

function describeUnclosedString(code: string): string | undefined {
  // Without its first quote, a path such as '/pods' starts a regular expression.
  const token = searchCode(code).tokens.find(
    ({ text }) => /^(?:\/.*)?['"`]/.test(text) && !CLOSED_LITERAL.test(text),
  );
  if (!token) return undefined;
  // Backticks pair up across lines, so the one that's left over may be far from the mistake.
  if (token.text.startsWith('`')) return 'One of its strings has no closing backtick. Fix that first.';
  const line = code.slice(0, token.from).split('\n').length;
  return `A string on line ${line} is missing a quote. Fix that first.`;
}

/** Returns a statement's code without its comments, and with one space between its tokens. */
const tokensOf = ({ text }: Statement): string =>
  searchCode(text)
    .tokens.map((token) => token.text)
    .join(' ');

const isExportList = (statement: Statement): boolean => /^export \{[^}]*\}(?: ;)?$/.test(tokensOf(statement));

interface Imports {
  /** Maps each name that we can supply to the reader's name for it, as in `import { Status as No }`. */
  readonly localNames: Map<string, string>;
  /** Maps each other name to a description, such as `pickNode from ./scheduling.ts`. */
  readonly missing: ReadonlyMap<string, string>;
}

function readImports(imports: readonly Statement[], wrapper: Wrapper): Imports {
  const [localNames, missing] = [new Map<string, string>(), new Map<string, string>()];
  const types = `${wrapper.code}\n${SUPPLIED_TYPES}`.match(/(?<=^type \$)\w+/gm) ?? [];
  const supplied = [...Object.keys(SUPPLIED_VALUES), ...types];
  for (const statement of imports) {
    const path = relativeImports(statement.text)[0]?.path ?? '';
    const aliases = [...tokensOf(statement).matchAll(/(\S+) as (\S+)/g)];
    for (const local of statement.names) {
      const name = aliases.find(([, , alias]) => alias === local)?.[1] ?? local;
      if (/\/(?:objects|status)\.ts$/.test(path) && supplied.includes(name) && !localNames.has(name))
        localNames.set(name, local);
      else missing.set(local, name === '*' ? `all of ${path}` : `${name} from ${path}`);
    }
  }
  return { localNames, missing };
}

/** Maps each statement that needs a missing import, directly or through a helper, to that import's description. */
function findDependents(
  statements: readonly Statement[],
  missing: Imports['missing'],
): Map<Statement, string> {
  const dependents = new Map<Statement, string>();
  const queue = [...missing];
  const add = (statement: Statement, source: string): void => {
    if (dependents.has(statement) || isExportList(statement)) return;
    dependents.set(statement, source);
    // Only the chapter's cluster calls `schedule`, so the same word elsewhere is a local variable.
    for (const name of statement.names) if (name !== 'schedule') queue.push([name, source]);
  };
  // These are dynamic imports and re-exports.
  for (const each of statements) for (const { path } of relativeImports(each.text)) add(each, path);
  for (const [name, source] of queue)
    for (const each of statements) if (each.uses.has(name)) add(each, source);
  return dependents;
}

/** Returns the comments before and after a statement, without a declaration's own doc comment. */
function commentsAround({ text, isImport }: Statement): string {
  const code = searchCode(text);
  const [from, to] = code.rangeOf(0, code.tokens.length - 1);
  const above = code.comments.findLast((comment) => comment.to <= from);
  const start = !isImport && above?.text.startsWith('/**') ? above.from : from;
  return (text.slice(0, start) + text.slice(to)).trimEnd();
}

/** Puts the wrapper around the reader's code, and gives it names that the reader hasn't declared. */
function surround(
  body: string,
  wrapper: Wrapper,
  localNames: ReadonlyMap<string, string>,
  declared: readonly string[],
): { code: string; linesAbove: number } {
  const taken = [...declared, ...localNames.values()];
  const freeName = (name: string): string => (taken.includes(name) ? freeName(`${name}_`) : name);
  const fillIn = (template: string): string =>
    template
      .replace(/^export const \$(\w+)/gm, (line, name) =>
        taken.includes(name) ? `export { $${name} as ${name} };\nconst $${name}` : line,
      )
      .replace(/\$(\w+)/g, (_, name) => localNames.get(name) ?? freeName(name));
  const values = Object.entries(SUPPLIED_VALUES)
    .filter(([name]) => localNames.has(name) || wrapper.code.includes(`$${name}`))
    .map(([, value]) => value);
  const head = [...[ENGINE_IMPORT, ...values].map(fillIn), body].join('\n\n');
  const linesAbove = head.split('\n').length - body.split('\n').length;
  return { linesAbove, code: [head, fillIn(wrapper.code), fillIn(SUPPLIED_TYPES)].join('\n\n') };
}
