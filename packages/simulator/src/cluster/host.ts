import type { View } from '../display/display.ts';
import { host as engineHost } from '../sim/host.ts';
import type { HttpAnswer, HttpRequest } from '../sim/http.ts';
import type { Micros } from '../sim/time.ts';
import type { Trace } from '../trace/trace.ts';
import type { Cluster } from './cluster.ts';
import type { ClusterOptions } from './options.ts';

/** The engine runs in a host, such as a web page or Node.js. The host supplies these functions and settings. */
export interface Host {
  /** The seed for clusters that don't have one. */
  seed: number;
  /** The YAML files next to the program, by name. If you leave this unset, Node.js reads them from the disk. */
  files?: Readonly<Record<string, string>> | undefined;
  /** Resolves in a later macrotask, after all pending microtasks have finished. */
  macrotask(): Promise<void>;
  /** Called with the output of `display`, both as a View and as text. */
  output(view: View, text: string): void;
  /**
   * Called once for each feature that the program uses but that isn't simulated. Defaults to `console.warn`.
   */
  note?(text: string): void;
  /** The clock of the cluster that was created or ran last. The engine sets it. */
  simulation?: { readonly now: number } | undefined;
  /** The simulated time at which the program first read `Date`, if the host simulates `Date`. */
  dateReadAt?: number | undefined;
  /** Called for each new Cluster. The textbook's web page shows the newest cluster. */
  clusterCreated(cluster: Cluster, options?: ClusterOptions): void;
  /** Called with a trace that isn't a cluster's, such as that of `compareSchedulers`. */
  traceCreated?(trace: Trace): void;
  /**
   * Awaited when a long job has a partial result to show, such as after each round of `compareSchedulers`.
   */
  checkpoint?(): Promise<void>;
  /** Called before a custom hook or plugin runs, so that the host can name the culprit if the code hangs. */
  entering(name: string): void;
  /**
   * Called with the original error when a custom hook or plugin throws. The cluster's trace (its log of
   * events) only records a simplified error, because error messages differ between browsers.
   */
  readerError(name: string, error: unknown): void;
  /** Finds the source of one line of a stack. Set this if the program's scripts have other names or lines. */
  locate?(frame: string): { readonly file?: string | undefined; readonly line?: number | undefined };
  /** Called whenever the cluster's clock moves. Use it to report the progress of a long simulation. */
  clockMoved?(now: Micros): void;
  /**
   * Sends a real HTTP request to a webhook or a scheduler extender on your computer. The promise must always
   * resolve, even if the request fails. Node.js gets a default implementation. Set to null to forbid requests.
   */
  send?: ((request: HttpRequest) => Promise<HttpAnswer>) | null | undefined;
}

/** Settings from the page or Node.js program that runs the engine. Set them before `new Cluster`. */
export const host: Host = engineHost;
