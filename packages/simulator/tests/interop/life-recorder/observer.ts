/** Records a timeline of what the API server, kube-proxy and containerd do, in Unix milliseconds. */

import type { Event, Pod } from '../../../src/api/generated/core-v1.ts';
import type { KubeObject } from '../../../src/api/object.ts';
import { type Observation, SERVICE, type TimelineEntry } from '../../golden/adapters/life/recording.ts';
import { stateOf } from '../../golden/adapters/life/state.ts';
import type { Machine, Stop } from './machine.ts';

const collectionsIn = (namespace: string): string[] => [
  `/api/v1/namespaces/${namespace}/pods`,
  `/api/v1/namespaces/${namespace}/services`,
  `/api/v1/namespaces/${namespace}/events`,
  `/apis/apps/v1/namespaces/${namespace}/deployments`,
  `/apis/apps/v1/namespaces/${namespace}/replicasets`,
  `/apis/discovery.k8s.io/v1/namespaces/${namespace}/endpointslices`,
];

export class Observer {
  readonly entries: TimelineEntry[] = [];
  /** Pod names, keyed by IP address, container ID and sandbox ID. */
  readonly pods = new Map<string, string>();
  /**
   * Whether kube-proxy began a sync before we had read the last one's iptables rules. That spoils the run.
   */
  hasMissedRules = false;
  readonly #machine: Machine;
  readonly #namespace: string;
  readonly #last = new Map<string, string>();
  readonly #stops: Stop[] = [];
  #rulesReadAt = 0;
  #rulesRead: Promise<void> = Promise.resolve();

  constructor(machine: Machine, namespace: string) {
    this.#namespace = namespace;
    this.#machine = machine;
  }

  async start(node: string): Promise<void> {
    const machine = this.#machine;
    const collections = collectionsIn(this.#namespace);
    const { resourceVersion } = JSON.parse(await machine.kubectl(`get --raw ${collections[0]}`)).metadata;
    const watches = [
      ...collections.map((path) => `${path}?watch=1&resourceVersion=${resourceVersion}`),
      `/api/v1/nodes?watch=1&fieldSelector=metadata.name=${node}`,
    ];
    this.#stops.push(
      ...watches.map((uri) =>
        machine.followKubectl(`get --raw '${uri}'`, (line) => this.#onWatchEvent(line)),
      ),
      machine.followOnNode(machine.settings.kubeProxyLog, (line) => this.#onKubeProxyLog(line)),
      machine.followOnNode(machine.settings.containerdLog, (line) => this.#onContainerdLog(line)),
    );
  }

  async stop(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()));
    await this.#rulesRead;
  }

  note(at: number, observation: Observation): void {
    this.entries.push({ at, ...observation });
  }

  #updateIfChanged(key: string, value: unknown): boolean {
    const before = this.#last.get(key);
    this.#last.set(key, JSON.stringify(value));
    return before !== this.#last.get(key);
  }

  #onWatchEvent(line: string): void {
    const { type, object } = JSON.parse(line) as { type: string; object: KubeObject };
    if (type === 'ERROR') throw new Error(`A watch failed: ${line}`);
    if (object.kind === 'Event') {
      const { involvedObject, reason = '', message = '' } = object as Event;
      const about = `${involvedObject.kind}/${involvedObject.name}`;
      if (type === 'ADDED') this.note(Date.now(), { kind: 'event', object: about, reason, message });
      return;
    }
    const { name = '', resourceVersion } = object.metadata;
    const ip = object.kind === 'Pod' && (object as Pod).status?.podIP;
    if (ip) this.pods.set(ip, name);
    const key = `${object.kind}/${name}`;
    const state = type === 'DELETED' ? null : (stateOf(object) ?? null);
    if (this.#updateIfChanged(key, state))
      this.note(Date.now(), { kind: 'object', object: key, revision: Number(resourceVersion), state });
  }

  /** Records the iptables rules when kube-proxy logs a sync. Its next sync is at least a second later. */
  #onKubeProxyLog(line: string): void {
    const [, month, day, time, elapsed, unit] =
      /I(\d\d)(\d\d) ([\d:.]+) .*"SyncProxyRules complete".*IPv4.* elapsed="([\d.]+)(m?s)"/.exec(line) ?? [];
    if (!time) return;
    const at = Date.parse(`${new Date().getUTCFullYear()}-${month}-${day}T${time}Z`);
    const ms = Math.round(Number(elapsed) * (unit === 's' ? 1_000 : 1));
    this.#rulesRead = this.#rulesRead.then(async () => {
      if (at - ms < this.#rulesReadAt) this.hasMissedRules = true;
      const saved = await this.#machine.onNode('iptables-save');
      this.#rulesReadAt = Date.now();
      const lines = saved.split('\n').filter((rule) => rule.includes(`${this.#namespace}/${SERVICE}`));
      const pods = lines
        .flatMap((rule) => /-> ([\d.]+):/.exec(rule)?.[1] ?? [])
        .map((ip) => this.pods.get(ip) ?? ip);
      if (lines.length > 0 || this.#last.has('rules')) {
        const hasChanged = this.#updateIfChanged('rules', lines);
        this.note(at, { kind: 'rules', ms, pods, ...(hasChanged && { lines }) });
      }
    });
  }

  #onContainerdLog(line: string): void {
    const at = Date.parse(/time="([^"]+)"/.exec(line)?.[1] ?? '');
    const ids: string[] = line.match(/\b[0-9a-f]{64}\b/g) ?? [];
    const [first = '', last = ''] = [ids[0], ids.at(-1)];
    const sandboxOf = /RunPodSandbox for .*?name:\W*([\w-]+).*returns sandbox id/i.exec(line)?.[1];
    if (sandboxOf && line.includes(`Namespace:${this.#namespace},`)) this.pods.set(last, sandboxOf);
    const pod = this.pods.get(first);
    if (!pod) return;
    if (/CreateContainer within sandbox .* returns container id/.test(line)) this.pods.set(last, pod);
    const signal =
      /Stop container .* with signal (\w+)/.exec(line)?.[1] ?? (/Kill container/.test(line) && 'killed');
    if (signal) this.note(at, { kind: 'signal', pod, signal: signalNames[signal] ?? signal });
    const what = milestones.find(([pattern]) => pattern.test(line))?.[1];
    if (what && this.#updateIfChanged(`${pod} ${what}`, true)) this.note(at, { kind: 'node', pod, what });
  }
}

const signalNames: Readonly<Record<string, string>> = {
  quit: 'SIGQUIT',
  terminated: 'SIGTERM',
  killed: 'SIGKILL',
};

const milestones: readonly (readonly [RegExp, string])[] = [
  [/StartContainer for .* returns successfully/, 'container started'],
  [/StopContainer for .* returns successfully/, 'container stopped'],
  [/TearDown network for sandbox .* successfully/, 'network removed'],
];
