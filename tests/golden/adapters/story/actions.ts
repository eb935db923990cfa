/** What an operator did, which a recording has as a sentence. */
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

/** Rejects if the engine can't do it. */
export async function act(cluster: Cluster, action: string, recording: Recording): Promise<void> {
  const sentence = action.toLowerCase();
  // What follows in parentheses or after a colon only explains it.
  const [clause = ''] = sentence.split(/[(;:]/);
  const restarts = /\b(restart|reboot)/.test(clause);
  const starts = restarts || /\bstart|\b(back|restore)|ended by itself/.test(clause);
  const stops = restarts || (!starts && /\b(stop|kill|remove|delete|move)|sig(kill|term)/.test(clause));
  if (!starts && !stops) throw cannotPlay(action);
  if (/\bcni\b/.test(clause)) return moveCni(cluster, clause, starts);
  // The sentence is about whatever it names first.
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

/** Takes a plugin or the configuration away, or puts back whatever was taken. */
async function moveCni(cluster: Cluster, clause: string, isBack: boolean): Promise<void> {
  const plugin = /\b(ptp|host-local|portmap|loopback)\b/.exec(clause)?.[1];
  const path = plugin ? `/opt/cni/bin/${plugin}` : '/etc/cni/net.d/10-kindnet.conflist';
  await onNode(cluster, isBack ? `mv ${path}.off ${path}` : `mv ${path} ${path}.off`);
}

/** Sends a signal to the shim, pause or the first container, in the Pod that the sentence names or else the first one. */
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
