/**
 * Turns a reader's TypeScript into JavaScript modules. It strips the types without moving any line, checks the
 * imported names, and sorts the modules so that dependencies come first. The caller then turns specifiers into URLs
 * with `relink` (linked-module.ts).
 */

import { nearest } from '@one-pod/simulator/api/validation/spelling.ts';
import { transform } from 'sucrase';
import { isYaml } from '../card-text.ts';
import { CellException, syntaxSentence } from '../errors/errors.ts';
import type { CellError, Program } from '../protocol.ts';
import { ENGINE } from './engine-import.ts';
import { type ExportedNames, readExportedNames, withoutExportedType } from './exported-names.ts';
import { type LinkedModule, originalPosition, resolve, type StrippedFile } from './linked-module.ts';
import { type ImportStatement, type ParseError, readModule } from './module-syntax.ts';
import {
  causeOfSyntaxError,
  findBadLiteral,
  findCodeFence,
  findPastedManifest,
  findUnsupportedSyntax,
  withoutParametersAt,
} from './syntax-causes.ts';

export interface LinkOptions {
  engine: ExportedNames;
  /** Whether a program may import this package or Node.js module. */
  allows?(specifier: string): boolean;
  /**
   * Explains why this runtime can't import these names from a Node.js module. Returns undefined if it can.
   */
  whyMissing?(specifier: string, names: readonly string[]): Pick<CellError, 'message' | 'hint'> | undefined;
}

const NAMES_LISTED = 6;

/**
 * Returns the program's modules, dependencies first and the entry last. Throws a CellException at the first
 * error.
 */
export function link(program: Program, options: LinkOptions): LinkedModule[] {
  const linked = new Map<string, LinkedModule>();
  const exported = new Map<string, ExportedNames | undefined>([[ENGINE, options.engine]]);
  const visiting: string[] = [];

  const visit = (file: string): LinkedModule => {
    const known = linked.get(file);
    if (known) return known;
    visiting.push(file);
    const module = readSourceCached(program.files[file] ?? '', file);
    for (const statement of module.imports) {
      if (statement.specifier === undefined) continue;
      const fail = (name: string, message: string, hint?: string) =>
        errorAt(name, message, module, statement.specifierStart, hint);
      const target = resolve(statement.specifier, file);
      if (target === ENGINE) {
        checkNames(module, statement, statement.specifier, options.engine);
      } else if (isYaml(target)) {
        throw fail(
          'ImportError',
          `You can't import YAML. Use \`readFile('${statement.specifier}')\`, or kubectl's -f.`,
        );
      } else if (program.files[target] === undefined) {
        const missing = options.whyMissing?.(target, [...importedNames(module, statement).keys()]);
        if (missing) throw fail('ImportError', missing.message, missing.hint);
        if (!options.allows?.(target))
          throw fail('ImportError', describeUnknownImport(statement.specifier, file, program));
      } else if (visiting.includes(target)) {
        const circle = [...visiting.slice(visiting.indexOf(target)), target].join(' → ');
        throw fail('ImportError', `These files import each other: ${circle}.`);
      } else {
        const { source } = visit(target);
        const names = exported.get(target);
        if (names) checkNames(module, statement, statement.specifier, names, source);
      }
    }
    refuseMissingImports(module, options.engine);
    visiting.pop();
    linked.set(file, module);
    exported.set(file, readExportedNames(module, exported, program.files));
    return module;
  };

  visit(program.entry);
  return [...linked.values()];
}

/** Caches each file's last parsed module, because an edit only changes one of possibly dozens of files. */
const lastModules = new Map<string, LinkedModule>();

function readSourceCached(source: string, file: string): LinkedModule {
  const last = lastModules.get(file);
  const module = last?.source === source ? last : readSource(source, file);
  lastModules.set(file, module);
  return module;
}

/** Strips a file's types and finds its imports. Throws a CellException for a syntax error. */
export function readSource(source: string, file: string): LinkedModule {
  const fence = findCodeFence(source);
  if (fence) throw new CellException({ name: 'SyntaxError', file, ...fence });
  const isTypeScript = !file.endsWith('.js');
  const js = isTypeScript ? stripTypes(source, file) : source;
  if (isTypeScript) refuseNamespaces(source, js, file);
  const mistake = findPastedManifest(js);
  if (mistake) throw new CellException({ name: 'SyntaxError', file, ...mistake });
  return parseStripped({ file, source, js });
}

function parseStripped(stripped: StrippedFile): LinkedModule {
  try {
    return { ...stripped, ...readModule(stripped.js) };
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const js = withoutExportedType(stripped.source, stripped.js, error as ParseError);
    if (js) return parseStripped({ ...stripped, js });
    throw explainParseError(error as ParseError, stripped);
  }
}

/** Explains a mistake that Sucrase lets through but Acorn rejects, such as a name that's declared twice. */
function explainParseError(
  { message, pos, raisedAt, loc }: ParseError,
  stripped: StrippedFile,
): CellException {
  const { file, source, js } = stripped;
  const mistake = findBadLiteral(source, loc.line) ?? findUnsupportedSyntax(source, loc.line);
  if (mistake) return new CellException({ name: 'SyntaxError', file, ...mistake });
  const reason = message.replace(/ \(\d+:\d+\)$/, '');
  const token = reason === 'Unexpected token' && js.slice(pos, raisedAt);
  const hint = reason === 'Assigning to rvalue' ? '`=` assigns a value. To compare, write `===`.' : undefined;
  return errorAt('SyntaxError', token ? `${reason} '${token}'` : reason, stripped, pos, hint);
}

export function stripTypes(source: string, file: string): string {
  try {
    const { code } = transform(source, {
      transforms: ['typescript'],
      disableESTransforms: true,
      keepUnusedImports: true,
    });
    return code;
  } catch (error) {
    const { message, loc } = error as {
      message: string;
      loc?: { line: number; column: number };
    };
    const simpler = loc && withoutParametersAt(source, loc);
    if (simpler) stripTypes(simpler, file);
    throw new CellException({
      name: 'SyntaxError',
      message: syntaxSentence(message),
      file,
      ...loc,
      ...(loc && causeOfSyntaxError(source, { ...loc, message })),
    });
  }
}

/**
 * Throws if the source has a TypeScript namespace. sucrase would silently drop it, and Node.js rejects it.
 */
function refuseNamespaces(source: string, js: string, file: string): void {
  const candidates = source.matchAll(/\b(declare\s+)?(?:namespace|module)[ \t]+[\w$.]+\s*\{/g);
  // A match that's still there after stripping is only part of a string or a comment.
  const match = [...candidates].find(([text, isDeclared]) => !isDeclared && !js.includes(text));
  if (!match) return;
  throw new CellException({
    name: 'SyntaxError',
    message: "You can't use namespace in a program here. Write the functions and constants without it.",
    file,
    line: source.slice(0, match.index).split('\n').length,
    column: 1,
    hint: 'Write an object (`const names = { … }`) or plain functions.',
  });
}

function describeUnknownImport(specifier: string, importer: string, program: Program): string {
  if (specifier.startsWith('.')) {
    const meant = specifier.replace(/(?:\.js)?$/, '.ts');
    if (resolve(meant, importer) in program.files)
      return `${specifier.endsWith('.js') ? 'Change .js to' : 'Add'} .ts, as in '${meant}'. An import needs the file's whole name.`;
    const others = Object.keys(program.files)
      .filter((file) => file !== program.entry && file !== importer && !isYaml(file))
      .map((file) => file.replace(/.*\//, ''))
      .filter((name) => resolve(`./${name}`, importer) in program.files);
    const known =
      others.length > 0 && others.length <= NAMES_LISTED
        ? ` This program has ${others.map((file) => `'./${file}'`).join(', ')}.`
        : '';
    return `'${specifier}' doesn't exist. You can import '#engine' and the files next to this one.${known}`;
  }
  return `'${specifier}' isn't available here. You can import '#engine' and the files next to this one.`;
}

/** The names in a statement's braces, and where each one is. */
function importedNames({ js }: LinkedModule, statement: ImportStatement): Map<string, number> {
  const clause = /\{([^}]*)\}/.exec(js.slice(statement.start, statement.specifierStart));
  if (statement.kind !== 'static' || !clause) return new Map();
  const start = statement.start + clause.index;
  const names = clause[0].matchAll(/([^\s,{}/]+)(?:\s+as\s+[^\s,}]+)?|\/\/.*|\/\*[\s\S]*?\*\//g);
  return new Map([...names].flatMap(({ 1: name, index }) => (name ? [[name, start + index]] : [])));
}

/** Checks that each imported name is exported. `source` is the imported file's text. */
function checkNames(
  module: LinkedModule,
  statement: ImportStatement,
  from: string,
  names: ExportedNames,
  source = '',
): void {
  const keyword = module.js.startsWith('export', statement.start) ? 'export' : 'import';
  for (const [name, position] of importedNames(module, statement)) {
    if (names.values.includes(name)) continue;
    if (names.types.includes(name)) {
      throw errorAt(
        'ImportError',
        `${name} is a type, and types don't exist when the program runs.`,
        module,
        position,
        `Write \`${keyword} { type ${name} } from '${from}'\`.`,
      );
    }
    const near = nearest(name, [...names.values, ...names.types]);
    const advice = source.split(/[^\w$]+/).includes(name)
      ? `In that file, write \`export\` before the declaration of \`${name}\`.`
      : undefined;
    const hint = near === undefined ? advice : `Did you mean \`${near}\`?`;
    throw errorAt('ImportError', `'${from}' doesn't export \`${name}\`.`, module, position, hint);
  }
}

/**
 * Throws if the module uses an export of the engine without importing it. Otherwise it would only fail when
 * that line runs, with no hint about the import.
 */
function refuseMissingImports(module: LinkedModule, engine: ExportedNames): void {
  const missing = module.undeclared.find(({ name }) => engine.values.includes(name));
  if (!missing) return;
  const { name, start } = missing;
  const hint = `Add this line at the top: \`import { ${name} } from '${ENGINE}';\``;
  throw errorAt('ReferenceError', `${name} isn't imported.`, module, start, hint);
}

/** Creates an error from a position in the stripped text. */
function errorAt(
  name: string,
  message: string,
  module: StrippedFile,
  index: number,
  hint?: string,
): CellException {
  const before = module.js.slice(0, index).split('\n');
  const position = {
    file: module.file,
    line: before.length,
    column: (before.at(-1)?.length ?? 0) + 1,
  };
  return new CellException(originalPosition({ name, message, ...position, ...(hint && { hint }) }, [module]));
}
