/** An API server, three nodes, and the reader's files. */

import type { Client } from '../cluster/client.ts';
import type { Kubelet } from '../cluster/kubelet.ts';
import type { Pod } from '../cluster/objects.ts';
import { clusterServer, SortedStore } from '../cluster/server.ts';
import { CHAPTERS, CutOff } from '../driver/bugs.ts';
import type { Typed } from '../driver/entries.ts';
import { node } from '../driver/manifests.ts';
import { Terminal } from '../driver/terminal.ts';
import type { KubeObject, Labels } from '../objects.ts';
import { type Columns, columnsByKind } from '../tables.ts';
import { createRegistry, logAdmission } from './checked-registry.ts';
import { CheckedRuntime } from './checked-runtime.ts';
import { connect } from './connect.ts';
import { Journal } from './journal.ts';
import { callExport, type ReaderFiles } from './reader-files.ts';

const NODES = [
  buildNode('node-1', 5, {}),
  buildNode('node-2', 2, { disk: 'ssd' }),
  buildNode('node-3', 3, { disk: 'hdd' }),
];
/** A restart takes three rounds, so this allows for a limit such as ten retries. */
const ROUNDS_MAX = 40;

function buildNode(name: string, room: number, disk: Labels): KubeObject {
  const labels = {
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
  };
  return node(name, room, { ...disk, ...labels }) as KubeObject;
}

export class CompactCluster {
  readonly files: ReaderFiles;
  readonly terminal: Terminal;
  readonly journal: Journal;
  /** By the node's name. */
  readonly runtimes = new Map<string, CheckedRuntime>();
  /** The columns of kubectl's tables, by kind. */
  readonly columns: Record<string, Columns> = { ...columnsByKind };
  #reporters: Kubelet[] = [];

  /** @param shell runs one command */
  constructor(files: ReaderFiles, shell: (typed: Typed, cluster: CompactCluster) => Promise<void>) {
    this.files = files;
    const store = new SortedStore();
    for (const each of NODES) store.put(`nodes/${each.metadata.name}`, structuredClone(each));
    const registry = createRegistry(store, files, () => this.journal);
    this.terminal = new Terminal({
      store,
      own: CHAPTERS,
      server: clusterServer(registry, this.columns),
      shell: async (typed, terminal) => {
        if (terminal.typed.length === 1) await this.start(['scheduler', ...this.runtimes.keys()]);
        await shell(typed, this);
        await this.#relistUntilSettled();
      },
    });
    this.journal = new Journal(this.terminal);
    logAdmission(registry, this.journal);
    for (const [at, name] of NODES.map(({ metadata }) => metadata.name).entries())
      this.runtimes.set(name, new CheckedRuntime(name, `10.244.${at + 1}`, this.journal));
  }

  storedPod(name: string): Pod | undefined {
    return this.terminal.store.get(`pods/${name}`) as Pod | undefined;
  }

  /** @param parts `scheduler`, or the names of the kubelets' nodes */
  async start(parts: string[]): Promise<void> {
    const { files, journal } = this;
    const started = journal.network.rest();
    for (const part of parts) {
      const connectFile = (file: string): Client => connect(part, file, journal, { started }).api;
      const runtime = this.runtimes.get(part);
      if (!runtime && files['scheduler.ts']) {
        const api = connectFile('scheduler.ts');
        this.#call('scheduler.ts', 'schedule', api).catch(api.onError);
      }
      for (const file of ['sync.ts', 'report.ts']) {
        if (!runtime || !files[file]) continue;
        const kubelet = { api: connectFile(file), node: part, runtime: runtime.connect(file) };
        if (file === 'report.ts') this.#reporters.push(kubelet);
        else this.#call(file, 'start', kubelet).catch(kubelet.api.onError);
      }
    }
    await started;
    await journal.network.rest();
  }

  /** Creates a kubelet's Node if it's missing, as a real kubelet does whenever it starts. */
  async registerNode(name: string): Promise<void> {
    const own = NODES.find(({ metadata }) => metadata.name === name);
    if (own && !this.terminal.store.get(`nodes/${name}`))
      await connect(name, 'sync.ts', this.journal).api.send('POST', '/nodes', own);
  }

  /** A stopped kubelet's containers keep running. */
  stop(part: string): void {
    this.terminal.stop(part);
    this.#reporters = this.#reporters.filter(({ node }) => node !== part);
  }

  async #call(file: string, name: string, argument: Client | Kubelet): Promise<void> {
    await callExport(this.files, file, name, argument);
  }

  /**
   * A real kubelet lists its containers every second. We have
   * no timers, so ours list them until nothing changes.
   */
  async #relistUntilSettled(): Promise<void> {
    if (this.#reporters.length === 0) return;
    const { journal } = this;
    const { store, network } = this.terminal;
    await network.rest();
    for (let round = 0; round < ROUNDS_MAX; round++) {
      const [revision, event] = [store.revision, journal.lastEvent];
      // Don't await the reader's code, which may never finish.
      for (const kubelet of this.#reporters)
        void kubelet.api.attempt(() => this.#call('report.ts', 'report', kubelet));
      await network.rest();
      if (revision === store.revision && event === journal.lastEvent) return;
    }
    this.#reporters = [];
    const uids = [...this.runtimes.values()]
      .flatMap((runtime) => runtime.listContainers())
      .map(({ pod }) => pod.metadata.uid);
    const isShared = new Set(uids).size < uids.length;
    const error = isShared
      ? new CutOff(
          'Several kubelets run the same Pod, and keep overwriting its podIP, so we stopped their reports.',
          "Each kubelet should only watch its own node's Pods.",
        )
      : new CutOff(
          `We stopped report.ts after ${ROUNDS_MAX} rounds, our limit for one command.`,
          'Each round changed a container or a status. A real kubelet would go on, with longer and longer waits between restarts. Here, limit the restarts.',
        );
    // Without a stack, the page finds the function by its name.
    Object.assign(error, { functionName: isShared ? 'start' : 'report', stack: '' });
    network.fail(isShared ? 'sync.ts' : 'report.ts', error);
  }
}
