/** Replays a manual action, which a recording describes in a sentence such as "stop the kubelet". */
import type { Cluster } from '#engine';
import type { Recording } from './recording.ts';

const NODE = 'node-1';

/** The engine's name for each component that a sentence can name. */
const components: readonly (readonly [RegExp, string])[] = [
  [/\bkubelet\b/, `kubelet/${NODE}`],
  [/\bcontainerd\b|\bruntime\b/, `containerd/${NODE}`],
  [/\bapi[- ]?server\b/, 'kube-apiserver'],
  [/\bscheduler\b/, 'kube-scheduler'],
  [/\bcontroller[- ]manager\b/, 'kube-controller-manager'],
  [/\betcd\b/, 'etcd-1'],
  [/\bregistry\b/, 'registry'],
  [/\bnode\b/, NODE],
];

const processes = /\b(pause|sandbox|container|(containerd[- ])?shim|nginx)\b(?! runtime)/;

/** Performs the action on the cluster. Rejects if the sentence isn't understood, or the action fails. */
export async function performAction(cluster: Cluster, action: string, recording: Recording): Promise<void> {
  const sentence = action.toLowerCase();
  // Ignore any explanation in parentheses, or after a colon or semicolon.
  const [clause = ''] = sentence.split(/[(;:]/);
  const restarts = /\b(restart|reboot)/.test(clause);
  const starts = restarts || /\bstart|\b(back|restore)|ended by itself/.test(clause);
  const stops = restarts || (!starts && /\b(stop|kill|remove|delete|move)|sig(kill|term)/.test(clause));
  if (!starts && !stops) throw cannotPlay(action);
  if (/\bcni\b/.test(clause)) return moveCni(cluster, clause, starts);
  // The target is the first component or process that the sentence names.
  const [, name] =
    [[processes, 'process'] as const, ...components]
      .filter(([words]) => words.test(clause))
      .sort(([a], [b]) => clause.search(a) - clause.search(b))[0] ?? [];
  if (name === 'process' && stops) return kill(cluster, sentence, recording);
  if (!name || name === 'process') throw cannotPlay(action);
  if (stops) await cluster.stop(name);
  if (starts) await cluster.start(name);
}

const cannotPlay = (action: string): Error => new Error(`can't play the action "${action}"`);

/** Disables a CNI plugin or the CNI configuration by renaming its file, or restores it. */
async function moveCni(cluster: Cluster, clause: string, shouldRestore: boolean): Promise<void> {
  const plugin = /\b(ptp|host-local|portmap|loopback)\b/.exec(clause)?.[1];
  const path = plugin ? `/opt/cni/bin/${plugin}` : '/etc/cni/net.d/10-kindnet.conflist';
  await onNode(cluster, shouldRestore ? `mv ${path}.off ${path}` : `mv ${path} ${path}.off`);
}

/**
 * Sends a signal to a Pod's shim, pause process or container. Unless the sentence says otherwise, it sends
 * SIGKILL to the first container of the first Pod.
 */
async function kill(cluster: Cluster, sentence: string, { pods }: Recording): Promise<void> {
  const words = sentence.split(/[^\w-]+/);
  const { name, namespace } = pods.find((pod) => words.includes(pod.name)) ?? pods[0] ?? {};
  const isPause = words.includes('pause') || words.includes('sandbox');
  const running = cluster.trace
    .ofKind('container.state')
    .filter(
      ({ data: { pod, container, state } }) =>
        pod === `${namespace}/${name}` && state === 'running' && (container === 'pause') === isPause,
    )
    .map(({ data }) => data);
  const { container } = running.find((each) => words.includes(each.container)) ?? running[0] ?? {};
  const id = running.findLast((each) => each.container === container)?.id;
  const pid = `$(cat /run/containerd/io.containerd.runtime.v2.task/k8s.io/${id}/init.pid)`;
  const target = /\bshim\b/.test(sentence) ? `$(grep PPid /proc/${pid}/status | cut -f2)` : pid;
  const signal = /\b(?:sig|kill -)(term|quit|int|hup)\b/.exec(sentence)?.[1] ?? 'kill';
  await onNode(cluster, `kill -${signal.toUpperCase()} ${target}`);
}

async function onNode(cluster: Cluster, line: string): Promise<void> {
  const { exitCode, stderr } = await cluster.ssh(NODE, line);
  if (exitCode !== 0) throw new Error(`${line}: ${stderr}`);
}
