/** Repeats an earlier run up to an event, for a fork or for a command in the past. Workers load this on demand. */
import { type ForkEngine, fork } from '../replay/fork.ts';
import { rewind } from '../replay/rewind.ts';
import { FORK_CLUSTERS, type ForkModules, type PastModules } from './messages.ts';
import type { ImportModule } from './scripts/load-script.ts';

/**
 * Runs the program as a fork, a rewind, or both. `url` is its entry, which in a fork is the edited program.
 */
export function runPast(
  engine: ForkEngine,
  url: string,
  { fork: modules, rewound }: PastModules,
  importModule: ImportModule,
): Promise<unknown> {
  const program = () => (modules ? runFork(engine, url, modules, importModule) : importModule(url));
  return rewound ? rewind(engine.host, program, rewound) : program();
}

function runFork(
  engine: ForkEngine,
  edited: string,
  modules: ForkModules,
  importModule: ImportModule,
): Promise<void> {
  const clusters: Record<string, unknown> = {};
  Object.defineProperty(globalThis, FORK_CLUSTERS, { value: clusters });
  return fork(
    engine,
    {
      reference: () => importModule(modules.reference),
      original(Cluster) {
        clusters['original'] = Cluster;
        return importModule(modules.original);
      },
      edited(Cluster) {
        clusters['edited'] = Cluster;
        return importModule(edited);
      },
    },
    modules,
  );
}
