/**
 * Starts the programs of a page's cards and pictures. It owns the sandboxes, applies the limits, and refuses
 * code that the reader hasn't agreed to run. Every run ends, with an outcome (outcome.ts).
 */
import type { LoadAsset } from '../../../runtime/assets.ts';
import { failureMessage } from '../../../runtime/failure.ts';
import { type CellRuntime, exitCodes, type Program } from '../../../runtime/protocol.ts';
import { createRunState } from '../../../runtime/run/run-state.ts';
import { createSandbox } from '../../../runtime/sandbox/sandbox.ts';
import { LiveRun, type Replay } from './live-run.ts';
import { wasNotRun } from './outcome.ts';
import { purposes } from './purposes.ts';
import { APPROVED, type PageRun, type RunRequest } from './run.ts';

/** How many results are cached. That's enough for all positions of a chapter's slider, and for its tasks' tests. */
const CACHED_MAX = 32;
/** How many of those keep their program alive. Each takes up a worker. */
const ALIVE_MAX = 3;

/** Stands in for a runtime while code waits for the reader to press Run. */
const refusal: Pick<CellRuntime, 'kind' | 'run'> = {
  kind: 'sandbox',
  run(program, options) {
    const state = createRunState(program, options, { command() {}, stop() {}, end() {} });
    const failure = { reason: 'consent' } as const;
    state.failed({ name: 'NotRun', message: failureMessage(failure), failure });
    return state.run;
  },
};

export class Runner {
  /** Resolves when the run that `warmUp` started has ended. */
  warmedUp: Promise<unknown> = Promise.resolve();
  readonly #createSandbox: () => CellRuntime;
  /** The results by their input, starting with the one that was used longest ago. */
  readonly #cache = new Map<string, LiveRun>();
  #sandbox: CellRuntime | undefined;
  #secondSandbox: CellRuntime | undefined;
  #started = 0;

  /** @param sandbox replaces the browser's sandboxes in tests */
  constructor(load: LoadAsset, sandbox?: CellRuntime) {
    this.#createSandbox = () => sandbox ?? createSandbox({ load });
  }

  /** The first sandbox, for booting it, and for comparing a WebContainer with it. */
  get sandbox(): CellRuntime {
    this.#sandbox ??= this.#createSandbox();
    return this.#sandbox;
  }

  /** Starts a program, which stays alive for commands until the caller kills it. This never uses the cache. */
  start(request: RunRequest, replay: Replay = {}): LiveRun {
    const { limitMs } = purposes[request.purpose];
    const limited = { ...request, timeoutMs: request.timeoutMs ?? limitMs() };
    return new LiveRun(++this.#started, limited, this.#chooseRuntime(request, replay), replay);
  }

  /** Runs a program to its end, or returns the cached result of the same input. Never rejects. */
  async run(request: RunRequest): Promise<PageRun> {
    return (await this.runLive(request)).state.peek();
  }

  /** Like `run`, but returns the program's handle too. Only a `reference` run's program is still alive. */
  async runLive(request: RunRequest): Promise<LiveRun> {
    const { program, purpose, origin } = request;
    const runtime = this.#chooseRuntime(request, {});
    const isCached = purposes[purpose].isCached && runtime.kind === 'sandbox' && !origin.waitsForRun;
    // A reference run with a network is listed too, under a key of its own, so that it's ended in time.
    const key = isCached ? JSON.stringify([purpose, program]) : `run ${this.#started}`;
    const live = this.#takeFromCache(key) ?? this.start(request);
    if (isCached || purpose === 'reference') this.#cache.set(key, live);
    const run = await live.ended;
    if (purpose === 'reference' || purpose === 'test') await live.loadAll();
    // A timeout or a stop says nothing about the next run of the same program.
    const isRepeatable =
      [exitCodes.ok, exitCodes.failed].some((code) => code === run.exitCode) && !wasNotRun(run);
    if (!isRepeatable && this.#cache.get(key) === live) this.#cache.delete(key);
    if (!isRepeatable || purpose !== 'reference') live.kill();
    this.#trimCache();
    return live;
  }

  /** Runs one of the book's programs, because loading and compiling for a first run can take seconds. */
  warmUp(program: Program): Promise<unknown> {
    if (this.#started === 0) this.warmedUp = this.run({ program, purpose: 'copy', origin: APPROVED });
    return this.warmedUp;
  }

  /** Ends all runs, and removes the sandboxes. */
  dispose(): void {
    this.#sandbox?.dispose();
    this.#secondSandbox?.dispose();
  }

  #chooseRuntime({ purpose, origin, runtime, container }: RunRequest, replay: Replay): typeof refusal {
    if (origin.waitsForRun) return refusal;
    // Only the sandbox can repeat a run up to an event, and only the sandbox has no network.
    const other = !replay.fork && !replay.stretches && origin.mayUseNetwork && (runtime ?? container);
    if (other) return other;
    return purposes[purpose].isAside ? (this.#secondSandbox ??= this.#createSandbox()) : this.sandbox;
  }

  #takeFromCache(key: string): LiveRun | undefined {
    const live = this.#cache.get(key);
    this.#cache.delete(key);
    const { status, signal } = live?.state.peek() ?? {};
    // Don't share a run that its first caller can still abort.
    return status === 'pending' && signal ? undefined : live;
  }

  #trimCache(): void {
    const entries = [...this.#cache];
    const alive = entries.filter(([, live]) => live.state.peek().purpose === 'reference');
    for (const [key, live] of [...entries.slice(0, -CACHED_MAX), ...alive.slice(0, -ALIVE_MAX)]) {
      live.kill();
      this.#cache.delete(key);
    }
  }
}
