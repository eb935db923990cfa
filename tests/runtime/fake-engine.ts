/**
 * A minimal fake of the engine, with only what a runtime uses: the `host` callbacks, a Cluster that emits
 * events and runs commands, and a chunk that loads on demand. The runtimes' contract tests use it, so that
 * they don't depend on the real engine's behavior.
 */
import { type Level, shared } from './fake-shared.ts';

export type { Level } from './fake-shared.ts';
export interface ScorePlugin {
  name: string;
  score(pod: string, node: string): number;
}

interface FakeEvent {
  id: number;
  at: number;
  actor: string;
  kind: string;
  step: number;
  data: object;
  basis: string;
  source: string;
}
interface Outstanding {
  call: string;
  stack: string | undefined;
}

export const host = {
  output: (_view: unknown, text: string): void => console.log(text),
  clusterCreated: (_cluster: Cluster): void => {},
  entering: (_name: string): void => {},
  readerError: (_name: string, _error: unknown): void => {},
  macrotask: nextMacrotask,
};

/** The real network APIs, saved before the runtime hides them, so that tests can check the sandbox itself. */
const { fetch, XMLHttpRequest, WebSocket, EventSource, Worker } = globalThis;
const { importScripts } = globalThis as { importScripts?: (url: string) => void };
export const platform = { fetch, XMLHttpRequest, WebSocket, EventSource, Worker, importScripts };

export class Cluster {
  readonly trace = {
    events: [] as FakeEvent[],
    get length(): number {
      return this.events.length;
    },
    untraced: [],
    ofKind: (kind: string): unknown[] => this.trace.events.filter((event) => event.kind === kind),
    listeners: new Set<(event: FakeEvent) => void>(),
    subscribe(listener: (event: FakeEvent) => void): () => void {
      this.listeners.add(listener);
      return () => this.listeners.delete(listener);
    },
  };
  readonly level: Level = shared;
  readonly #plugin: ScorePlugin | undefined;
  readonly #outstanding = new Set<Outstanding>();

  constructor(plugin?: ScorePlugin) {
    this.#plugin = plugin;
    host.clusterCreated(this);
    this.#emit('cluster.created');
  }

  async kubectl(line: string): Promise<{ stdout: string; stderr: string; exitCode: number }> {
    const calledAt = new Error('called here');
    const call: Outstanding = { call: `cluster.kubectl('${line}')`, stack: calledAt.stack };
    this.#outstanding.add(call);
    await host.macrotask();
    this.#emit(`kubectl.${line}`);
    if (this.#plugin) {
      host.entering(this.#plugin.name);
      const score = this.#score(this.#plugin);
      if (!Number.isInteger(score)) {
        this.#outstanding.delete(call);
        throw Object.assign(new Error(`${this.#plugin.name} returned ${score}`), {
          hint: 'Scores are whole numbers.',
          calledAt,
        });
      }
    }
    this.#outstanding.delete(call);
    return { stdout: `ran ${line}\n`, stderr: '', exitCode: 0 };
  }

  /** Calls the plugin. If it throws, reports the error to the host once per node, and returns 0. */
  #score(plugin: ScorePlugin): number {
    try {
      return plugin.score('nginx', 'node-1');
    } catch (error) {
      for (const _node of ['node-1', 'node-2']) host.readerError(plugin.name, error);
      return 0;
    }
  }

  /** Handles a request from the page's terminal. Only supports command lines, and not tab completion. */
  prompt(request: { line: string }): Promise<{ stdout: string; stderr: string; exitCode: number }> {
    return this.kubectl(request.line);
  }

  async replaced(): Promise<string[]> {
    return [];
  }

  outstanding(): Outstanding[] {
    return [...this.#outstanding];
  }

  /** Runs a simulation that never ends. */
  async simulate(): Promise<void> {
    for (;;) await host.macrotask();
  }

  async policy(): Promise<string> {
    const { evaluate } = await import('./fake-chunk.ts');
    return evaluate();
  }

  #emit(kind: string): void {
    const event = {
      id: this.trace.events.length + 1,
      at: 0,
      actor: 'kubectl',
      kind,
      step: 1,
      data: {},
      basis: 'modelled',
      source: 'fake-engine.ts',
    };
    this.trace.events.push(event);
    for (const listener of this.trace.listeners) listener(event);
  }
}

export function display(...values: unknown[]): void {
  for (const value of values) host.output({ kind: 'object', value }, JSON.stringify(value));
}

function nextMacrotask(): Promise<void> {
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = () => {
      port1.close();
      resolve();
    };
    port2.postMessage(null);
  });
}
