/**
 * Runs commands, and logs what follows from each. This folder
 * is no part of the control plane: it stands in for you.
 */
import { host, kubectlAt } from '#engine';
import { Client } from '../client.ts';
import { controller } from '../controller.ts';
import { custom } from '../custom.ts';
import { kubelet } from '../kubelet.ts';
import type { KubeObject } from '../objects.ts';
import { scheduler } from '../scheduler.ts';
import { Store } from '../store.ts';
import { placeOf, report } from './bugs.ts';
import { ClientGuard } from './client-guard.ts';
import { captureConsole } from './console.ts';
import type { Typed } from './entries.ts';
import { logOf, PARTS } from './log-of.ts';
import { Network, type NetworkOptions, URL_OF_SERVER } from './network.ts';
import { type StoreLog, textOf } from './store-log.ts';

export class UnknownCommand extends Error {}

export interface Options extends NetworkOptions {
  store?: Store | undefined;
  /** The objects in each file that a command names. */
  files?: Record<string, object[]> | undefined;
  /** How many writes the log shows for one command. */
  rowsShown?: number;
  /** Runs each command, in place of `Terminal.run`. */
  shell?(typed: Typed, terminal: Terminal): Promise<void>;
}

/** A cluster with all its parts, and nothing in its log. */
export async function startCluster({
  nodes = ['node-1', 'node-2'],
  ...options
}: Options & { nodes?: string[] } = {}): Promise<Terminal> {
  const terminal = new Terminal(options);
  await terminal.startAll(nodes);
  return terminal;
}

export class Terminal {
  readonly store: Store;
  readonly options: Options;
  readonly typed: Typed[] = [];
  /** These have a column even if they write nothing. */
  readonly writers = new Set<string>();
  readonly network: Network;
  /** The guards of each running part's clients. */
  #guards = new Map<string, ClientGuard[]>();
  #kubectl: ReturnType<typeof kubectlAt>;

  constructor(options: Options = {}) {
    this.options = options;
    this.store = options.store ?? new Store();
    this.network = new Network(this.store, options);
    if (options.files)
      host.files = Object.fromEntries(
        Object.entries(options.files).map(([name, objects]) => [
          name,
          objects.map((each) => JSON.stringify(each)).join('\n'),
        ]),
      );
    this.#kubectl = kubectlAt(URL_OF_SERVER, (request) => {
      const sender = this.typed.at(-1)?.by ?? 'kubectl';
      return this.network.exchange(sender, request);
    });
  }

  async startAll(nodes: string[]): Promise<void> {
    this.writers.add('kubectl');
    await this.#settle(async () => {
      for (const node of nodes) this.#startKubelet(node);
      await this.network.rest();
      this.network.take();
      this.start('scheduler', scheduler);
      this.start('controller', controller);
      this.start('custom', custom);
    });
    this.writers.delete('custom');
  }

  /** Runs a command, and waits until all parts are idle. */
  async type(line: string, by?: string): Promise<Typed> {
    const typed: Typed = { line, by, printed: [], failed: false, entries: [] };
    this.typed.push(typed);
    for (const guard of [...this.#guards.values()].flat()) guard.resetLimits();
    await this.#settle(() => this.options.shell?.(typed, this) ?? this.run(typed));
    typed.entries = this.network.take();
    return typed;
  }

  async #settle(act: () => Promise<void>): Promise<void> {
    const release = captureConsole((text) => {
      const place = placeOf(new Error(), this.options.own);
      const part = PARTS.find(({ file }) => file && file === place.file);
      const sender = part?.title ?? this.network.sender;
      this.network.add({ kind: 'log', sender, text, ...place });
    });
    try {
      await act();
      await this.network.rest();
    } finally {
      release();
    }
  }

  /** Adds a row that isn't a write. */
  log(sender: string, text: string): void {
    this.network.add({ kind: 'log', sender, text });
  }

  async run(typed: Typed, line = typed.line): Promise<void> {
    const { store } = this;
    const { printed } = typed;
    const [verb, first = '', second] = line.split(/\s+/);
    if (verb === 'kubectl') {
      const { stdout, stderr, exitCode } = await this.#kubectl(withoutCache(line));
      printed.push((stdout + stderr).trimEnd());
      typed.failed = exitCode !== 0 && stderr !== '';
    } else if (verb === 'start' && first === 'scheduler') this.start(first, scheduler);
    else if (verb === 'start' && first === 'controller') this.start(first, controller);
    else if (verb === 'start' && first === 'kubelet' && second) this.#startKubelet(second);
    else if (verb === 'put' && second) {
      const metadata = { name: first.replace(/.*\//, '') };
      const status = { phase: second };
      store.put(first, { kind: 'Pod', metadata, status });
    } else if (verb === 'delete' && first) store.delete(first);
    else if (verb === 'watch' && /^\d+$/.test(first))
      store.watch(Number(first), ({ key, after }) => {
        const news = after ? after.status?.phase : 'deleted';
        const { printed } = this.typed.at(-1) as Typed;
        printed.push(`watch: ${key} is ${news}`);
      });
    else throw new UnknownCommand();
  }

  /** If the node has a kubelet, this restarts it. */
  #startKubelet(node: string): void {
    const part = `kubelet ${node}`;
    this.stop(part);
    this.start('kubelets', (api) => kubelet(api, node), part);
  }

  /** @param part its name for `stop`, if several parts share the column `name` */
  start(name: string, run: typeof scheduler, part = name): ClientGuard {
    const api = new Client(URL_OF_SERVER, this.network.connect(name));
    const guard = this.guard(api, name, part);
    this.writers.add(name);
    Promise.resolve(api).then(run).catch(api.onError);
    return guard;
  }

  /** Adds checks to a client, and limits that start over with each command. */
  guard(api: Client, name: string, part = name): ClientGuard {
    const guard = new ClientGuard(api, name, this.network);
    this.#guards.set(part, [...(this.#guards.get(part) ?? []), guard]);
    return guard;
  }

  stop(part: string): void {
    for (const guard of this.#guards.get(part) ?? []) guard.isStopped = true;
    this.#guards.delete(part);
  }

  isRunning(part: string): boolean {
    return this.#guards.has(part);
  }

  objects(kind: string): KubeObject[] {
    return this.network.objects(kind);
  }

  /** Outputs the first error, if any, and then the log. */
  show(more: Partial<StoreLog> = {}): void {
    if (this.network.thrown) report(this.network.thrown);
    this.showLog(more);
  }

  showLog(more: Partial<StoreLog> = {}): void {
    const log = { ...logOf(this.typed, this.writers, this.network, this.options.rowsShown), ...more };
    host.output(log as never, textOf(log));
  }
}

/** Our kubectl has cached what `all` means in Kubernetes. */
const withoutCache = (line: string): string =>
  line.replace(/^kubectl(?=.*[\s,]all\b)/, '$& --cache-dir=empty');
