/** Turns a program's files into blobs that a worker can load. */
import { type LinkedModule, relink } from '../../link/linked-module.ts';
import type { Program } from '../../protocol.ts';
import { CELL_SCHEME, FORK_CLUSTERS, type ProgramUrls, type RunHistory } from '../messages.ts';
import { chunkUrl, codeFormat, loadParser } from './chunks.ts';

export const linkProgram = async (program: Program): Promise<LinkedModule[]> =>
  (await loadParser()).link(program, chunkUrl);

/**
 * The chapters' driver has dozens of modules, which readers can't edit, and which have no top-level state.
 * Each keeps its URL, so that a reused worker doesn't load them again after every keystroke.
 */
const STATELESS_FOLDER = 'content/cells/cluster/compact/';
const statelessUrls = new Map<string, string>();

export async function createProgramUrls(
  modules: readonly LinkedModule[],
  { fork, rewound }: RunHistory,
): Promise<ProgramUrls> {
  const engine = await chunkUrl('engine.js');
  const { programFileUrl } = await codeFormat();
  /** Creates a blob URL for each module. The modules must be in dependency order, with the entry last. */
  const blobsOf = (linked: readonly LinkedModule[], engineUrl: string): ProgramUrls => {
    const urls = new Map([['#engine', engineUrl]]);
    const files: Record<string, string> = {};
    let url = '';
    for (const module of linked) {
      const js = relink(module, (target) => urls.get(target));
      const script = `${js}\n//# sourceURL=${CELL_SCHEME}${module.file}`;
      url = statelessUrls.get(script) ?? programFileUrl(script);
      if (module.file.startsWith(STATELESS_FOLDER)) statelessUrls.set(script, url);
      urls.set(module.file, url);
      files[url] = module.file;
    }
    return { url, files };
  };
  if (!fork && !rewound) return blobsOf(modules, engine);

  const past = { script: await chunkUrl('past.js'), ...(rewound && { rewound }) };
  if (!fork) return { ...blobsOf(modules, engine), past };

  const original = await linkProgram(fork.original);
  const engineFor = (side: 'original' | 'edited'): string =>
    programFileUrl(`export * from "${engine}";export const Cluster=${FORK_CLUSTERS}.${side}`);
  const reference = blobsOf(original, engine).url;
  return {
    ...blobsOf(modules, engineFor('edited')),
    past: { ...past, fork: { ...fork, reference, original: blobsOf(original, engineFor('original')).url } },
  };
}
