/**
 * Runs commands, and logs what follows from each. This folder
 * is no part of the control plane: it stands in for you.
 */
import { host, kubectlAt } from '#engine';
import { Client } from '../client.ts';
import { controller } from '../controller.ts';
import { kubelet } from '../kubelet.ts';
import type { KubeObject } from '../objects.ts';
import { scheduler } from '../scheduler.ts';
import { Store } from '../store.ts';
import {
  Network,
  type Refusal,
  URL_OF_SERVER,
  type Write,
} from './network.ts';
import {
  type Command,
  type ShownPod,
  type StoreLog,
  textOf,
} from './store-log.ts';
import { wordsOf } from './words.ts';

const ROWS_SHOWN = 12;
/** The parts, in the order in which a Pod meets them. */
const PARTS = ['controller', 'scheduler', 'kubelets'];

export class UnknownCommand extends Error {}

export interface Options {
  /** The part that the reader has written. */
  own?: string | undefined;
  store?: Store | undefined;
}

export interface Typed {
  line: string;
  by: string | undefined;
  printed: string[];
  entries: (Write | Refusal)[];
}

export class Terminal {
  readonly store: Store;
  readonly typed: Typed[] = [];
  #options: Options;
  #network: Network;
  #started = new Set<string>();
  #kubectl = kubectlAt(URL_OF_SERVER, (request) => {
    const sender = this.typed.at(-1)?.by ?? 'kubectl';
    return this.#network.exchange(sender, request);
  });

  constructor(options: Options = {}) {
    this.#options = options;
    this.store = options.store ?? new Store();
    this.#network = new Network(this.store);
  }

  /** Runs a command, and waits until all parts are idle. */
  async type(line: string, by?: string): Promise<void> {
    const typed: Typed = { line, by, printed: [], entries: [] };
    this.typed.push(typed);
    try {
      // A part's error says more than kubectl's.
      await this.#run(typed).finally(() =>
        this.#network.rest(),
      );
    } finally {
      typed.entries = this.#network.take();
    }
  }

  async #run({ line, printed }: Typed): Promise<void> {
    const { store } = this;
    const [verb, first = '', second] = line.split(/\s+/);
    if (verb === 'kubectl') {
      const { stdout, stderr } = await this.#kubectl(line);
      printed.push((stdout + stderr).trimEnd());
    } else if (verb === 'start' && first === 'scheduler')
      this.#start(first, scheduler);
    else if (verb === 'start' && first === 'controller')
      this.#start(first, controller);
    else if (verb === 'start' && first === 'kubelet' && second)
      this.#start('kubelets', (api) => kubelet(api, second));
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

  #start(name: string, part: typeof scheduler): void {
    const server = this.#network.connect(name);
    this.#started.add(name);
    this.#network.start(
      part(new Client(URL_OF_SERVER, server)),
    );
  }

  objects(kind: string): KubeObject[] {
    return this.store.list().filter((o) => o.kind === kind);
  }

  show(more: Partial<StoreLog> = {}): void {
    const senders = this.typed
      .flatMap(({ entries }) => entries)
      .map(({ sender }) => sender);
    const writers = [
      ...new Set(senders.filter((s) => !PARTS.includes(s))),
      ...PARTS.filter((part) => this.#started.has(part)),
    ];
    const log: StoreLog = {
      kind: 'store-log',
      columns: writers.map((writer) => this.#columnOf(writer)),
      commands: this.typed.map((t) =>
        commandOf(t, writers, this.#options),
      ),
      folded: 0,
      ...this.#nodes(),
      ...more,
    };
    host.output(log as never, textOf(log));
  }

  #columnOf(writer: string): StoreLog['columns'][number] {
    if (writer === this.#options.own)
      return { title: `your ${writer}`, tone: 'reader' };
    const tones: Record<string, string> = {
      controller: 'server',
      scheduler: 'scheduler',
      kubelets: 'kubelet',
    };
    return { title: writer, tone: tones[writer] ?? 'kubectl' };
  }

  #nodes(): Pick<StoreLog, 'nodes' | 'waiting'> {
    const nodes = this.objects('Node');
    const names = nodes.map(({ metadata }) => metadata.name);
    const podsOn = (isOn: (node: string) => boolean) =>
      this.objects('Pod')
        .filter(({ spec }) => isOn(spec?.nodeName ?? ''))
        .map(shownPod);
    return {
      nodes: nodes.map(({ metadata: { name }, status }) => ({
        name,
        places: Number(status?.allocatable?.pods) || 0,
        pods: podsOn((node) => node === name),
      })),
      waiting: podsOn((node) => !names.includes(node)),
    };
  }
}

function shownPod({ metadata, status }: KubeObject): ShownPod {
  return { name: metadata.name, phase: status?.phase ?? '' };
}

function commandOf(
  typed: Typed,
  writers: string[],
  { own }: Options,
): Command {
  const { line, by, printed, entries } = typed;
  const rows = entries.slice(0, ROWS_SHOWN).map((entry) => {
    const column = writers.indexOf(entry.sender);
    if ('reason' in entry) {
      const tone = own === 'update' ? 'reader' : 'bad';
      return {
        column,
        tone,
        words: `refused: ${entry.reason}`,
      };
    }
    const { revision, before, after } = entry;
    const [words, object] = [wordsOf(entry), after ?? before];
    return { column, revision, words, object };
  });
  const more = entries.length - rows.length;
  return { line, by, printed: printed.join('\n'), rows, more };
}
