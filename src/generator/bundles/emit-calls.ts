/**
 * Finds the calls that emit trace events, such as `this.#emit('pod.bound', …)`, so that the UI can link each
 * event to its source. A call counts if the function's name starts with `emit` and its first argument is a
 * literal, the event's kind.
 */
import { readFileSync } from 'node:fs';
import { join, posix, relative, sep } from 'node:path';
import type { Plugin } from 'rolldown';
import { parseSync, Visitor } from 'rolldown/utils';
import type { EmitCall } from '../../explain/emit-call.ts';
import { listFiles } from '../list-files.ts';
import { cacheUntilFilesChange } from '../until-files-change.ts';

/** A part of a file's text. */
interface Span {
  readonly start: number;
  readonly end: number;
}

interface EmittingFile {
  /** The path under packages/simulator/src. */
  readonly file: string;
  readonly code: string;
  /** The file's emit calls. `argument` is the position of a call's last argument. */
  readonly calls: readonly (EmitCall & { readonly argument: Span })[];
}

const ENGINE = 'packages/simulator/src';
const RUNTIME = 'trace/emit-calls.ts';

/** Returns all emit calls in the engine. `root` is the repository's root. */
export const findEmitCalls = (root = process.cwd()): EmitCall[] =>
  emittingFiles(root).flatMap(({ calls }) => calls.map(({ argument: _, ...call }) => call));

/** A bundler plugin that exports the list of emit calls as `virtual:emit-calls`. */
export function emitCallsModule(root = process.cwd()): Plugin {
  return {
    name: 'emit-calls-module',
    resolveId: { filter: { id: /^virtual:emit-calls$/ }, handler: (id) => `\0${id}` },
    load: {
      filter: { id: /virtual:emit-calls$/ },
      handler() {
        const calls = findEmitCalls(root);
        for (const { file } of calls) this.addWatchFile(join(root, ENGINE, file));
        return `export default ${JSON.stringify(calls)};`;
      },
    },
  };
}

/**
 * A bundler plugin that rewrites each emit call to record its location. It adds no lines, so stack traces
 * stay correct.
 */
export function nameEmitCalls(root = process.cwd()): Plugin {
  let files: readonly EmittingFile[] = [];
  return {
    name: 'emit-calls',
    buildStart() {
      files = emittingFiles(root);
    },
    transform: {
      filter: { code: 'emit' },
      handler(code, id) {
        const path = pathInEngine(root, id);
        if (path === RUNTIME)
          return {
            code: code.replace('= [];', `= ${JSON.stringify(files.map(({ file }) => file))};`),
            map: null,
          };
        const index = files.findIndex(({ file }) => file === path);
        return index < 0 ? null : { code: instrumentCalls(parseFile(path, code), index), map: null };
      },
    },
  };
}

/**
 * Rewrites one file's emit calls to record their locations, without a bundler. `path` is relative to
 * packages/simulator/src.
 */
export function withNamedEmitCalls(path: string, code: string): string {
  const file = parseFile(path, code);
  return file.calls.length > 0 ? instrumentCalls(file, `'${path}'`) : code;
}

function instrumentCalls({ file, code, calls }: EmittingFile, source: number | string): string {
  let text = `import { from as emitFrom } from './${posix.relative(posix.dirname(file), RUNTIME)}'; `;
  let done = 0;
  for (const { argument, call } of calls) {
    const last = code.slice(argument.start, argument.end);
    text += `${code.slice(done, argument.start)}emitFrom(${source}, ${last}${call ? `, ${call}` : ''})`;
    done = argument.end;
  }
  return text + code.slice(done);
}

const emittingFiles = cacheUntilFilesChange((root: string): EmittingFile[] => {
  const engine = join(root, ENGINE);
  return listFiles(engine)
    .filter((file) => file.endsWith('.ts'))
    .map((file) => parseFile(file, readFileSync(join(engine, file), 'utf8')))
    .filter(({ calls }) => calls.length > 0);
});

const pathInEngine = (root: string, path: string): string =>
  relative(join(root, ENGINE), path).split(sep).join('/');

/** Parsed files by path. A build bundles the engine several times, and each parse would take a second. */
const parseCache = new Map<string, EmittingFile>();

function parseFile(file: string, code: string): EmittingFile {
  const cached = parseCache.get(file);
  if (cached?.code === code) return cached;
  const emitting = { file, code, calls: /\bemit/.test(code) ? callsIn(file, code) : [] };
  parseCache.set(file, emitting);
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
  // A function is visited before its body, so `functions` already has the one that encloses a call.
  new Visitor({
    FunctionDeclaration: (node) => define(node.id, node, node),
    MethodDefinition: (node) => define(node.key, node.value, node),
    Property: (node) => define(node.key, node.value, node),
    VariableDeclarator: (node) => define(node.id, node.init, node),
    CallExpression({ callee, arguments: args, start }) {
      const [first] = args;
      if (first?.type !== 'Literal' || !/^#?emit(?!ter)/.test(nameOf(callee))) return;
      const kind = String(first.value);
      const enclosing = functions.findLast((each) => each.start <= start && start < each.end);
      if (!enclosing)
        throw new Error(
          `packages/simulator/src/${file}:${lineAt(start)} emits an event outside of a function`,
        );
      calls.push({
        file,
        kind,
        call: calls.filter((other) => other.kind === kind).length,
        line: lineAt(start),
        functionName: enclosing.name,
        argument: args.at(-1) as Span,
      });
    },
  }).visit(parseSync(file, code).program);
  return calls;
}
