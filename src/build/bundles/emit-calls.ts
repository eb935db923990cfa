/**
 * Finds the calls that emit trace events, such as `this.#emit('pod.bound', …)`, so that an event leads to the function it
 * comes from. The name of what they call starts with `emit`, and the first argument is the event's kind.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Plugin } from 'rolldown';
import { parseSync, Visitor } from 'rolldown/utils';
import type { EmitCall } from '../../explain/emit-call.ts';

/** A part of a file's text. */
interface Span {
  readonly start: number;
  readonly end: number;
}

interface EmittingFile {
  /** The path under src/engine. */
  readonly file: string;
  readonly code: string;
  /** With the last argument of each. */
  readonly calls: readonly (EmitCall & { readonly argument: Span })[];
}

const ENGINE = 'src/engine';
const RUNTIME = 'trace/emit-calls.ts';

/** All of them. `root` is the project's. */
export const emitCalls = (root = process.cwd()): EmitCall[] =>
  emittingFiles(root).flatMap(({ calls }) => calls.map(({ argument: _, ...call }) => call));

const LIST = 'virtual:emit-calls';

/** Makes the list available as a module, for the page. */
export function emitCallsModule(root = process.cwd()): Plugin {
  return {
    name: 'emit-calls-module',
    resolveId: (id) => (id === LIST ? `\0${LIST}` : undefined),
    load(id) {
      if (id !== `\0${LIST}`) return undefined;
      const calls = emitCalls(root);
      for (const { file } of calls) this.addWatchFile(join(root, ENGINE, file));
      return `export default ${JSON.stringify(calls)};`;
    },
  };
}

/** Has the calls in a bundle of the engine say where they are. It adds no line, so that stack traces stay right. */
export function nameEmitCalls(root = process.cwd()): Plugin {
  let files: readonly EmittingFile[] = [];
  return {
    name: 'emit-calls',
    buildStart() {
      files = emittingFiles(root);
    },
    transform(code, id) {
      const path = pathInEngine(root, id);
      if (path === RUNTIME)
        return {
          code: code.replace('= [];', `= ${JSON.stringify(files.map(({ file }) => file))};`),
          map: null,
        };
      const index = files.findIndex(({ file }) => file === path);
      return index < 0 ? null : { code: withSources(read(path, code), index), map: null };
    },
  };
}

/** The same for one file that's loaded without a bundler. `path` is below src/engine. */
export function withNamedEmitCalls(path: string, code: string): string {
  const file = read(path, code);
  return file.calls.length > 0 ? withSources(file, `'${path}'`) : code;
}

function withSources({ file, code, calls }: EmittingFile, source: number | string): string {
  let text = `import { from as emitFrom } from './${posix.relative(posix.dirname(file), RUNTIME)}'; `;
  let done = 0;
  for (const { argument, call } of calls) {
    const last = code.slice(argument.start, argument.end);
    text += `${code.slice(done, argument.start)}emitFrom(${source}, ${last}${call ? `, ${call}` : ''})`;
    done = argument.end;
  }
  return text + code.slice(done);
}

function emittingFiles(root: string): EmittingFile[] {
  const engine = join(root, ENGINE);
  return readdirSync(engine, { recursive: true, encoding: 'utf8' })
    .filter((path) => path.endsWith('.ts'))
    .map((path) => pathInEngine(root, join(engine, path)))
    .sort()
    .map((file) => read(file, readFileSync(join(engine, file), 'utf8')))
    .filter(({ calls }) => calls.length > 0);
}

const pathInEngine = (root: string, path: string): string =>
  relative(join(root, ENGINE), path).split(sep).join('/');

/** By path. A build bundles the engine several times, and parsing it takes a second each time. */
const parsed = new Map<string, EmittingFile>();

function read(file: string, code: string): EmittingFile {
  const known = parsed.get(file);
  if (known?.code === code) return known;
  const emitting = { file, code, calls: /\bemit/.test(code) ? callsIn(file, code) : [] };
  parsed.set(file, emitting);
  return emitting;
}

function callsIn(file: string, code: string): EmittingFile['calls'] {
  const calls: EmittingFile['calls'][number][] = [];
  const functions: (Span & { name: string })[] = [];
  const nameOf = ({ start, end }: Span): string => /#?\w*$/.exec(code.slice(start, end))?.[0] ?? '';
  const lineAt = (position: number): number => code.slice(0, position).split('\n').length;
  const define = (name: Span | null, value: { readonly type: string } | null, { start, end }: Span): void => {
    if (name && value && /Function/.test(value.type)) functions.push({ name: nameOf(name), start, end });
  };
  // A function is visited before what's in it.
  new Visitor({
    FunctionDeclaration: (node) => define(node.id, node, node),
    MethodDefinition: (node) => define(node.key, node.value, node),
    Property: (node) => define(node.key, node.value, node),
    VariableDeclarator: (node) => define(node.id, node.init, node),
    CallExpression({ callee, arguments: given, start }) {
      const [first] = given;
      if (first?.type !== 'Literal' || !/^#?emit(?!ter)/.test(nameOf(callee))) return;
      const kind = String(first.value);
      const around = functions.findLast((each) => each.start <= start && start < each.end);
      if (!around)
        throw new Error(`src/engine/${file}:${lineAt(start)} emits an event outside of a function`);
      calls.push({
        file,
        kind,
        call: calls.filter((other) => other.kind === kind).length,
        line: lineAt(start),
        functionName: around.name,
        functionLine: lineAt(around.start),
        functionEndLine: lineAt(around.end),
        argument: given.at(-1) as Span,
      });
    },
  }).visit(parseSync(file, code).program);
  return calls;
}
