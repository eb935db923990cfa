/**
 * Tells the bundler which shared modules can go in one chunk. By default, almost every shared module becomes
 * a chunk of its own, and opening a step would take over 60 requests. Rolldown's `entriesAware` merging
 * doesn't help, because it mixes lazily loaded code into the chunks that every page opens with.
 */
import type { ChunkingContext } from 'rolldown';
import type { Plugin } from 'vite';

type EntryPatterns = Readonly<Record<string, RegExp>>;

/**
 * The stages in which a step's page loads its code, each with a pattern for its entry points. A module belongs
 * to the first stage that imports it. The bundler splits all other modules as usual.
 */
export const stages: EntryPatterns = {
  base: /\/(?:Page|Bar|Contents|Progress|Question)\.astro/,
  card: /\/(?:Cell|CloseUp|Terminal)\.astro/,
  output: /\/cell\/(?:result\.tsx|explain\.ts)$/,
  scanner: /\/(?:parse-card|needs-node)\.ts$/,
  'close-up': /\/(?:connect-close-up\.tsx|pod-moments\.ts|unlisted-functions\.ts)$/,
  edit: /\/edited-result\.ts$/,
  node: /\/node-runtime\.tsx$/,
  terminal: /\/terminal(?:\.ts|-view\.tsx)$/,
  scheduling: /\/steps\/scheduling\/[\w-]+\.ts$/,
};

/** Pages that open with only a part of a stage. That part gets its own chunk, such as `card-for-title`. */
export const otherPages: EntryPatterns = {
  title: /\/Story\.astro/,
  work: /\/your-work\.astro|\/small\/download\.tsx$/,
  chapter: /\/ChapterCard\.astro/,
  tools:
    /\/(?:your-cluster|rehearsal)\.astro|\/playground\.astro|\/manifest-editor\.ts$|\/terminal(?:\.ts|-view\.tsx)$/,
};

/** The title page and the chapters draw the same world. What both import from each of these folders is one chunk. */
const WORLD_FOLDER = /\/pictures\/(shapes|world)\//;

/** Returns the name of a module's chunk, or null to leave the choice to the bundler. */
export function chooseChunk(id: string, graph: ChunkingContext): string | null {
  // A page runs all modules of a chunk, so leave out those that are only imported for their side effects.
  if (!graph.getModuleInfo(id)?.exports.length) return null;
  const importers = new Set([id]);
  for (const each of importers)
    for (const importer of graph.getModuleInfo(each)?.importers ?? []) importers.add(importer);
  const paths = [...importers].map((path) => path.replaceAll('\\', '/'));
  const findImporters = (patterns: EntryPatterns): string[] =>
    Object.entries(patterns).flatMap(([name, pattern]) =>
      paths.some((path) => pattern.test(path)) ? name : [],
    );
  const [[stage], pages] = [findImporters(stages), findImporters(otherPages)];
  if (stage) return stage !== 'base' && pages[0] ? `${stage}-for-${pages[0]}` : stage;
  const isInBoth = pages.includes('title') && pages.includes('chapter');
  return (isInBoth && paths[0]?.match(WORLD_FOLDER)?.[1]) || null;
}

/** This is a plugin because Astro ignores `preserveEntrySignatures` in its own configuration. */
export const sharedChunks: Plugin = {
  name: 'one-pod:shared-chunks',
  apply: 'build',
  applyToEnvironment: ({ name }) => name === 'client',
  // Rolldown requires this setting for a group that doesn't include its modules' dependencies.
  options: (options) => ({ ...options, preserveEntrySignatures: 'allow-extension' }),
  outputOptions: (options) => ({
    ...options,
    codeSplitting: {
      groups: [{ name: chooseChunk, minShareCount: 2, includeDependenciesRecursively: false }],
    },
  }),
};
