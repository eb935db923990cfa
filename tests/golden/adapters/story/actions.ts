/** What an operator did, which a recording has as a sentence. */
import type { Cluster } from '#engine';

/** The engine's names, where they differ. */
const names: Readonly<Record<string, string>> = {
  kubelet: 'kubelet/node-1',
  containerd: 'containerd/node-1',
  etcd: 'etcd-1',
  node: 'node-1',
};

/** Rejects if the engine can't do it. */
export async function act(cluster: Cluster, action: string): Promise<void> {
  const ended = /^(\S+) had ended by itself/.exec(action)?.[1];
  if (ended) return cluster.start(ended);
  const [, verb, name = ''] = /^(stop|kill|start|restart) (?:the )?([\w-]+)/.exec(action) ?? [];
  if (!verb) throw new Error(`can't play the action "${action}"`);
  if (name === 'registry')
    return cluster.setFaults(verb.endsWith('start') ? [] : [{ registry: 'docker.io' }]);
  if (verb !== 'start') await cluster.stop(names[name] ?? name);
  if (verb.endsWith('start')) await cluster.start(names[name] ?? name);
}
