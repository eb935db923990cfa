/** What a worker loads for a run that has a past: one that forks from another, or was gone back in at the prompt. */
import { type ForkEngine, fork } from '../replay/fork.ts';
import { rewind } from '../replay/rewind.ts';
import { FORK_CLUSTERS, type ForkModules, type PastModules } from './messages.ts';

/** @param url the URL of the cell, in a fork of the edited one */
export function runPast(
  engine: ForkEngine,
  url: string,
  { fork: modules, rewound }: PastModules,
): Promise<unknown> {
  const program = () => (modules ? runFork(engine, url, modules) : import(url));
  return rewound ? rewind(engine.host, program, rewound) : program();
}

function runFork(engine: ForkEngine, edited: string, modules: ForkModules): Promise<void> {
  const clusters: Record<string, unknown> = {};
  Object.defineProperty(globalThis, FORK_CLUSTERS, { value: clusters });
  return fork(
    engine,
    {
      reference: () => import(modules.reference),
      original(Cluster) {
        clusters['original'] = Cluster;
        return import(modules.original);
      },
      edited(Cluster) {
        clusters['edited'] = Cluster;
        return import(edited);
      },
    },
    modules,
  );
}
