/** Tab completion for the terminal: kubectl's arguments, node names after `ssh`, and paths on a node. */
import type { ObjectLister } from '../api/client/object-lister.ts';
import { type Node, runtimes } from '../containerd/tasks/task.ts';
import { kubeconfig } from '../kubectl/clientcmd/kubeconfig.ts';
import { type Completions, complete } from '../kubectl/cmd/completion.ts';
import type { CommandOptions } from '../kubectl/terminal/terminal.ts';
import { absolutePath, nodeAt } from '../linux/files.ts';
import { logins, ROOT_HOME } from '../linux/ssh-client.ts';
import type { Simulation } from '../sim/simulation.ts';

/** The data that tab completion uses: the cluster, and the user's files and environment variables. */
export interface CompletionContext extends Required<Pick<CommandOptions, 'files' | 'env'>> {
  readonly sim: Simulation;
  readonly objects: ObjectLister;
  /** False for a cluster with `explainsWaits: false`, such as a puzzle's. */
  readonly givesHints: boolean;
}

/** Returns the completions for the last word of `line`. `files` has the file names to offer after `-f`. */
export async function completeLine(
  line: string,
  files: readonly string[],
  cluster: CompletionContext,
): Promise<Completions> {
  const { sim, objects } = cluster;
  const [, host, command = ''] = /^\s*ssh\s+(?:(\S+)\s+)?(.*)$/s.exec(line) ?? [];
  const word = /[^\s<>=]*$/.exec(line)?.[0] ?? '';
  const completeFrom = (texts: readonly string[]): Completions => ({
    from: line.length - word.length,
    candidates: texts
      .filter((text) => text.startsWith(word))
      .sort()
      .map((text) => ({ text })),
  });
  if (/^\s*ssh\s+\S*$/.test(line))
    return completeFrom(objects.list('', 'nodes', '').map(({ metadata }) => metadata.name ?? ''));
  const node = host === undefined ? undefined : runtimes(sim).get(`containerd/${host}`);
  if (node && (word.startsWith('/') || !/^(kubectl|k)\s/.test(command)))
    return completeFrom(await listPaths(node, word, logins(sim).get(host ?? '')?.cwd ?? ROOT_HOME));
  const kubectlLine = line.replace(/^\s*(ssh\s+\S+\s+)?(watch\s+(-\S+\s+(\d\S*\s+)?)*)?/, '');
  const { from, candidates } = await complete(kubectlLine, objects, files, await currentNamespace(cluster));
  return { from: from + line.length - kubectlLine.length, candidates };
}

/** Lists the directory of a partly typed path on a node. For `/etc/ku`, that's everything in `/etc/`. */
async function listPaths(node: Node, word: string, cwd: string): Promise<string[]> {
  const { nodeFiles } = await import('../containerd/node/node-files.ts');
  const start = word.slice(0, word.lastIndexOf('/') + 1);
  const folder = nodeAt(nodeFiles(node), absolutePath(start || '.', cwd));
  if (folder?.kind !== 'directory') return [];
  return [...folder.entries].map(([name, { kind }]) => `${start}${name}${kind === 'directory' ? '/' : ''}`);
}

interface Contexts {
  readonly 'current-context'?: string;
  readonly contexts?: readonly {
    readonly name: string;
    readonly context?: { readonly namespace?: string };
  }[];
}

/** The namespace of the kubeconfig's current context. If several files are merged, the first to set something wins. */
async function currentNamespace({ files, env }: CompletionContext): Promise<string> {
  const names = (env['KUBECONFIG'] || '~/.kube/config').split(':');
  const texts = names.flatMap(
    (name) => files[name.replace('/home/user/', '~/').replace(/^(~\/work|\.)\//, '')] ?? [],
  );
  if (texts.length === 0) return kubeconfig.namespace;
  const { readYaml } = await import('../api/go-yaml/read-yaml.ts');
  try {
    const configs = texts.map((text) => readYaml(text).value as Contexts);
    const current = configs.map((config) => config['current-context']).find(Boolean);
    const entry = configs.flatMap(({ contexts }) => contexts ?? []).find(({ name }) => name === current);
    return entry?.context?.namespace || kubeconfig.namespace;
  } catch {
    return kubeconfig.namespace; // kubectl reports the invalid kubeconfig when the user runs a command.
  }
}
