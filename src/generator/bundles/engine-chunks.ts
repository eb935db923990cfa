/** Splits the engine into ES modules: `engine.js`, which every run needs, and the parts that load on demand. */
import { createHash } from 'node:crypto';
import { resolve } from 'node:path';
import { type CodeSplittingGroup, type OutputChunk, type Plugin, rolldown, VERSION } from 'rolldown';
import { nameEmitCalls } from './emit-calls.ts';
import { inlineDescriptions } from './inline-descriptions.ts';
import { groupModules } from './shared-groups.ts';

/** For each program, such as `steps/rollout.ts`, the absolute paths of the engine's modules that its run loads. */
export type ModulesByProgram = ReadonlyMap<string, ReadonlySet<string>>;

export interface EngineChunks {
  readonly chunks: readonly OutputChunk[];
  /** The names of the engine's exports. */
  readonly exported: readonly string[];
  /** The file names of the on-demand chunks that each program loads. */
  readonly partsByProgram: Readonly<Record<string, readonly string[]>>;
}

const root = resolve(import.meta.dirname, '../../..');

/**
 * Bundles the engine twice: once to learn its module graph, and again with the modules grouped into chunks.
 * @param input the engine's entry file, and other entries that use its inner modules, such as the story's
 */
export async function buildEngineChunks(
  input: { engine: string } & Record<string, string>,
  programs: ModulesByProgram,
  minify: boolean,
): Promise<EngineChunks> {
  const imports = new Map<string, readonly string[]>();
  const listImports: Plugin = {
    name: 'imports',
    moduleParsed: ({ id, importedIds }) => void imports.set(id, importedIds),
  };
  const plugins = [nameEmitCalls(root), inlineDescriptions];
  const graph = await rolldown({ input, logLevel: 'warn', plugins: [...plugins, listImports] });
  const ungrouped = (await graph.generate({ format: 'esm' })).output.filter((file) => file.type === 'chunk');
  const withImports = (modules: Iterable<string>) => reachable(modules, (id) => imports.get(id) ?? []);
  const eagerModules = withImports([input.engine]);
  const needs = [...programs].map(([key, modules]) => ({ key, modules: withImports(modules) }));
  const rendered = new Map(ungrouped.flatMap(({ modules }) => Object.entries(modules)));
  const groups = groupModules(
    without(imports.keys(), eagerModules)
      .sort()
      .map((id) => ({
        id,
        bytes: rendered.get(id)?.renderedLength ?? 0,
        imports: imports.get(id) ?? [],
        programs: needs.filter(({ modules }) => modules.has(id)).map(({ key }) => key),
      })),
  );

  const bundle = await rolldown({
    input,
    logLevel: 'warn',
    plugins,
    preserveEntrySignatures: 'allow-extension',
    // Don't warn when a dynamically imported module ends up in its importer's chunk.
    checks: { ineffectiveDynamicImport: false },
  });
  // All chunks share one hash. The engine's code contains every chunk's name, and a repeated hash compresses
  // better.
  const buildHash = createHash('sha256').update(`${VERSION} ${minify}`);
  for (const { code } of ungrouped) buildHash.update(code);
  buildHash.update(JSON.stringify(groups.map((group) => group.map((id) => id.slice(root.length)))));
  const { output } = await bundle.generate({
    format: 'esm',
    minify,
    comments: !minify,
    entryFileNames: '[name].js',
    chunkFileNames: `engine-[name]-${buildHash.digest('hex').slice(0, 8)}.js`,
    codeSplitting: {
      groups: [
        chunkOf('at-once', eagerModules),
        ...groups.map((ids, index) => chunkOf(`steps-${index}`, new Set(ids))),
      ],
    },
  });
  const chunks = output.filter((file) => file.type === 'chunk');

  const filesFor = (modules: ReadonlySet<string>): Set<string> =>
    reachable(
      chunks
        .filter(({ facadeModuleId, moduleIds }) =>
          [facadeModuleId ?? '', ...moduleIds].some((id) => modules.has(id)),
        )
        .map(({ fileName }) => fileName),
      (name) => chunks.find(({ fileName }) => fileName === name)?.imports ?? [],
    );
  return {
    chunks,
    exported: ungrouped.find(({ fileName }) => fileName === 'engine.js')?.exports ?? [],
    partsByProgram: Object.fromEntries(
      [...programs].map(([key, modules]) => [key, without(filesFor(modules), new Set(['engine.js']))]),
    ),
  };
}

const chunkOf = (name: string, modules: ReadonlySet<string>): CodeSplittingGroup => ({
  name,
  test: (id) => modules.has(id),
});

const without = (all: Iterable<string>, some: ReadonlySet<string>): string[] =>
  [...all].filter((each) => !some.has(each));

function reachable(starts: Iterable<string>, next: (id: string) => readonly string[]): Set<string> {
  const seen = new Set(starts);
  for (const id of seen) for (const other of next(id)) seen.add(other);
  return seen;
}
