/** An API server, three nodes, and the reader's files. */

import type { Pod } from '../cluster/objects.ts';
import { CHAPTERS } from '../driver/bugs.ts';
import { node } from '../driver/manifests.ts';
import { Terminal, type Typed } from '../driver/terminal.ts';
import type { KubeObject, Labels } from '../objects.ts';
import { Store } from '../store.ts';
import { type Columns, columnsByKind } from '../tables.ts';
import { ChapterClient } from './chapter-client.ts';
import { Journal } from './journal.ts';
import { PodRegistry } from './pod-registry.ts';
import { Runtime } from './pretend-runtime.ts';
import { callExport, FunctionMistake, type ReaderFiles } from './reader-files.ts';

export interface Kubelet {
  api: ChapterClient;
  /** The name of this kubelet's node. */
  node: string;
  runtime: Runtime;
}

const NODES: [name: string, room: number, labels: Labels][] = [
  ['node-1', 5, {}],
  ['node-2', 2, { disk: 'ssd' }],
  ['node-3', 3, { disk: 'hdd' }],
];
/** A crash and its restart take four rounds. */
const ROUNDS_MAX = 10;

export class CompactCluster {
  readonly files: ReaderFiles;
  readonly terminal: Terminal;
  readonly journal: Journal;
  /** By the node's name. */
  readonly runtimes = new Map<string, Runtime>();
  /** The columns of kubectl's tables, by kind. */
  readonly columns: Record<string, Columns> = { ...columnsByKind };
  /** The clients of each running part. A kubelet has the name of its node. */
  #clients = new Map<string, ChapterClient[]>();
  #reporters: Kubelet[] = [];

  /** @param shell runs one command */
  constructor(files: ReaderFiles, shell: (typed: Typed, cluster: CompactCluster) => Promise<void>) {
    this.files = files;
    const store = new Store();
    for (const [name, room, disk] of NODES) {
      const labels = {
        ...disk,
        'kubernetes.io/arch': 'amd64',
        'kubernetes.io/hostname': name,
        'kubernetes.io/os': 'linux',
      };
      store.put(`nodes/${name}`, node(name, room, labels) as KubeObject);
    }
    this.terminal = new Terminal({
      store,
      own: CHAPTERS,
      columns: this.columns,
      registry: new PodRegistry(store, this),
      shell: async (typed, terminal) => {
        if (terminal.typed.length === 1) await this.start(['scheduler', ...this.runtimes.keys()]);
        for (const limited of [...[...this.#clients.values()].flat(), ...this.runtimes.values()])
          limited.resetLimits();
        await shell(typed, this);
        await this.#relistUntilSettled();
      },
    });
    this.journal = new Journal(this.terminal);
    for (const [at, [name]] of NODES.entries())
      this.runtimes.set(name, new Runtime(name, `10.244.${at + 1}`, this.journal));
  }

  storedPod(name: string): Pod | undefined {
    return this.terminal.store.get(`pods/${name}`) as Pod | undefined;
  }

  isRunning(part: string): boolean {
    return this.#clients.has(part);
  }

  /** @param parts `scheduler`, or the names of the kubelets' nodes */
  async start(parts: string[]): Promise<void> {
    const { network } = this.terminal;
    const started = network.rest();
    for (const node of parts) {
      const runtime = this.runtimes.get(node);
      const [file, name] = runtime ? ['sync.ts', 'start'] : ['scheduler.ts', 'schedule'];
      if (!this.files[file]) continue;
      const api = this.#connect(node, file);
      api.lastReaction = started;
      this.#call(file, name, runtime ? { api, node, runtime } : api).catch(api.onError);
      if (runtime && this.files['report.ts'])
        this.#reporters.push({ api: this.#connect(node, 'report.ts'), node, runtime });
    }
    await started;
    await network.rest();
  }

  stop(part: string): void {
    for (const api of this.#clients.get(part) ?? []) api.stop();
    this.#clients.delete(part);
    this.#reporters = this.#reporters.filter(({ node }) => node !== part);
  }

  #connect(name: string, file: string): ChapterClient {
    const api = new ChapterClient(name, file, this.journal);
    this.#clients.set(name, [...(this.#clients.get(name) ?? []), api]);
    return api;
  }

  async #call(file: string, name: string, argument: ChapterClient | Kubelet): Promise<void> {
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
    if (new Set(uids).size < uids.length)
      return journal.fail(
        'sync.ts',
        new FunctionMistake(
          'start',
          'Several kubelets run the same Pod, and keep overwriting its podIP, so we stopped their reports.',
          "Each kubelet should only watch its own node's Pods.",
        ),
      );
    journal.fail(
      'report.ts',
      new FunctionMistake(
        'report',
        `report.ts never settles, so we stopped it after ${ROUNDS_MAX} rounds.`,
        'Each round changed a container or a status. Check that report.ts and sync.ts leave a running container alone.',
      ),
    );
  }
}
