/**
 * The core of the simulation, which runs deterministic processes on a virtual clock.
 *
 * A process is an async function. It may wait only through the simulation, such as with `sleep` or a channel.
 * Any other wait, such as `setTimeout`, leads to an error.
 *
 * One process runs at a time. When it blocks, the simulation resumes the process that has been ready the
 * longest. If no process is ready, the clock jumps to the next timer.
 * To run in real time instead, pass the `clock` option.
 *
 * The calling program is the script that uses the cluster. It runs outside the simulation, and asks for work
 * through `call`. The clock moves until that work is done. The simulation then pauses until the next `call`.
 */
import type { Arrivals, RecordedArrival } from './arrivals.ts';
import { host } from './host.ts';
import { Outages } from './outages.ts';
import { RandomStream } from './random.ts';
import type { Step } from './step.ts';
import { type Duration, formatDuration, type Micros, micros, parseDuration } from './time.ts';

/** A clock for real (not simulated) time. It counts microseconds since the run started. */
export interface RealClock {
  now(): Micros;
  /** Resolves when the clock reaches `at`, or when `interrupt` is called. */
  waitUntil(at: Micros | undefined): Promise<void>;
  interrupt(): void;
}

/** A message from outside the simulation. To repeat a run, pass `sim.injections` as the `replay` option. */
export interface Injection {
  readonly at: Micros;
  readonly port: string;
  readonly message: unknown;
}

export interface SimulationOptions {
  /** The seed for all random numbers. The default is `host.seed`, which is normally 1. */
  readonly seed?: number;
  /** A real clock to follow. Without one, the cluster uses a virtual clock that skips idle time. */
  readonly clock?: RealClock;
  readonly replay?: readonly Injection[];
}

/** How many times processes may resume while the clock stands still. Any more counts as an endless loop. */
const RESUMES_PER_INSTANT_MAX = 1_000_000;

/** In real-time mode, the simulation pauses after running this long, so that other JavaScript can run. */
const BUSY_MICROS_MAX = 20_000;

const HOW_TO_WAIT = "by the Cluster's methods, such as cluster.sleep('2s')";

/** What a process is waiting for: a description, or a length of time. */
type WaitsFor = string | Micros;

const describeWait = (waitsFor: WaitsFor): string =>
  typeof waitsFor === 'string' ? waitsFor : `${formatDuration(waitsFor)} to pass`;

export class Process {
  readonly name: string;
  /** The id of the trace event that this process is reacting to: the cause of the next event it emits. */
  cause: number | undefined;
  /** This process's textbook step (1 to 23), if it has one. */
  step: Step | undefined;
  state: 'running' | 'blocked' | 'ended' | 'stopped' = 'blocked';
  waitsFor: WaitsFor = 'its start';
  /** Makes the process stop waiting for a custom plugin or hook, or for a timer's callbacks. */
  abandon: ((error: Error) => void) | undefined;
  /** Called each time the process is resumed. */
  resuming: (() => void) | undefined;
  /** How many timers from `Simulation.timer` this process has pending. */
  timers = 0;
  /** Whether the process is blocked because a custom plugin or hook awaits a `Simulation.timer`. */
  awaitsTimer = false;
  #whenEnded: (() => void)[] = [];

  constructor(name: string, cause: number | undefined) {
    this.name = name;
    this.cause = cause;
  }

  get over(): boolean {
    return this.state === 'ended' || this.state === 'stopped';
  }

  /**
   * Calls the listener as soon as the process ends. To wait for the end from another process, use `Simulation.join`.
   */
  whenOver(listener: () => void): void {
    this.#whenEnded.push(listener);
  }

  finish(state: 'ended' | 'stopped'): void {
    this.state = state;
    for (const listener of this.#whenEnded.splice(0)) listener();
  }
}

/** An error that stopped one of the engine's processes. The `process` field names that process. */
export class ProcessError extends Error {
  override readonly name = 'ProcessError';
  readonly process: string;

  constructor(process: string, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.process = process;
  }
}

/** The error for a plugin or hook that awaits a promise that never settles. */
export class NeverSettledError extends Error {
  override readonly name = 'NeverSettledError';
}

interface Timer {
  at: Micros;
  /** Whether the timer fires after all others that are due at the same time, as outside input does. */
  readonly outside: boolean;
  readonly seq: number;
  fire: (() => void) | undefined;
}

/** An entry in the queue of ready processes. */
interface Turn {
  readonly process: Process;
  readonly resume: (value: never) => void;
  readonly value: unknown;
  next: Turn | undefined;
}

type Settled<T> = { readonly value: T } | { readonly error: unknown };

const resolved = Promise.resolve();

/** Cancels a timer. */
export type Cancel = () => void;

/** The `port` of an Injection that carries an outside result, such as a real server's response. */
const ARRIVALS = 'arrivals';

interface OutsideCall {
  readonly name: string;
  /**
   * Whether an outside result was pending when this call began. If so, the clock moves without waiting for
   * it.
   */
  readonly meanwhile: boolean | undefined;
  /** An Error whose stack shows which line of code led to `Simulation.call`. */
  readonly madeAt: Error;
  fail(error: unknown): void;
}

export class Simulation {
  readonly seed: number;
  /** The messages that `inject` has delivered so far, such as requests from a real kubectl. Oldest first. */
  readonly injections: Injection[] = [];
  readonly outages: Outages = new Outages(this);
  readonly #instances = new Map<unknown, unknown>();
  /** Caches the modules that `load` has imported, keyed by the import function. */
  readonly #modules = new WeakMap<() => unknown, unknown>();
  /** Components call this function to log errors that aren't fatal. By default, it does nothing. */
  log: (line: string) => void = () => {};
  #clock: RealClock | undefined;
  /** The real time at which the simulation's last pause ended. It has been busy ever since. */
  #busySince = 0;
  #now = 0 as Micros;
  #seq = 0;
  /** The pending timers, as a binary min-heap. */
  #timers: Timer[] = [];
  #firstReady: Turn | undefined;
  #lastReady: Turn | undefined;
  #current: Process | undefined;
  #outsideCalls = new Set<OutsideCall>();
  /** Tracks the responses that processes expect from outside the simulation. Created on first use. */
  #arrivals: Arrivals | undefined;
  readonly #replay: readonly Injection[];
  #streams = new Map<string, RandomStream>();
  #ports = new Map<string, (message: unknown) => Promise<void>>();
  #phase: 'idle' | 'driving' | 'yielding' = 'idle';
  #serving = false;
  #watched = false;
  #resumesAtInstant = 0;

  constructor(options: SimulationOptions = {}) {
    this.seed = options.seed ?? host.seed;
    host.simulation = this;
    this.#clock = options.clock;
    this.#replay = options.replay ?? [];
    this.onInject(ARRIVALS, async (message) => this.#arrivals?.wake(message as RecordedArrival));
    this.replay(this.#replay);
  }

  get now(): Micros {
    return this.#now;
  }

  /** Returns a component's stream of random numbers. The same seed and name always give the same numbers. */
  random(component: string): RandomStream {
    let stream = this.#streams.get(component);
    if (!stream) this.#streams.set(component, (stream = new RandomStream(this.seed, component)));
    return stream;
  }

  /** Calls `create` once, and returns the same result after that. Use it through `perSimulation`. */
  instanceOf<T>(create: (sim: Simulation) => T): T {
    if (!this.#instances.has(create)) this.#instances.set(create, create(this));
    return this.#instances.get(create) as T;
  }

  /** The id of the trace event that the running process is reacting to. */
  get cause(): number | undefined {
    return this.#current?.cause;
  }

  set cause(id: number | undefined) {
    if (this.#current) this.#current.cause = id;
  }

  /** The textbook step (1 to 23) of the running simulated process. New trace events and processes inherit it. */
  get step(): Step | undefined {
    return this.#current?.step;
  }

  set step(step: Step | undefined) {
    if (this.#current) this.#current.step = step;
  }

  /** Runs `part`, and labels the trace events that it emits with the given textbook step (1 to 23). */
  async inStep<T>(step: Step | undefined, part: () => Promise<T>): Promise<T> {
    const before = this.step;
    this.step = step;
    try {
      return await part();
    } finally {
      this.step = before;
    }
  }

  /** The name of the simulated process that's running now, if there is one. */
  get running(): string | undefined {
    return this.#current?.name;
  }

  /** The running process. Use it to tell apart processes that have the same name. */
  get process(): unknown {
    return this.#current;
  }

  /**
   * Starts a process, which runs once the current process blocks.
   * If `body` throws, every pending `Simulation.call` rejects.
   */
  spawn(name: string, body: () => Promise<void>): Process {
    const process = new Process(name, this.cause);
    process.step = this.step;
    this.#start(process, body, (outcome) => 'error' in outcome && this.#fail(process, outcome.error));
    return process;
  }

  /** Waits until a process has ended. */
  async join(process: Process): Promise<void> {
    if (process.over) return;
    await this.block<void>(`${process.name} to end`, (wake) => process.whenOver(() => wake(undefined)));
  }

  /** Waits for a span of virtual time. */
  sleep(span: Duration): Promise<void> {
    const length = parseDuration(span);
    return this.block<void>(length, (wake) =>
      this.#pushTimer(micros(this.#now + Math.max(0, length)), false, wake),
    );
  }

  /**
   * Like `sleep`, but for custom code, which may not await the result, as in `timer('2s').then(…)`. The
   * calling process is only marked as blocked if it does await it. See `#unstick`.
   */
  timer(span: Duration): Promise<void> {
    const length = parseDuration(span);
    const owner = this.#current;
    if (owner) owner.timers++;
    return new Promise((resolve) => {
      this.after(length, () => {
        if (owner) owner.timers--;
        if (owner?.awaitsTimer) return this.#makeReady(owner, resolve);
        // Resolve in a new process, so that the promise's `then` callbacks can send requests.
        const process = this.spawn(owner?.name ?? 'timer', () => {
          resolve();
          return new Promise((end) => (process.abandon = () => end()));
        });
      });
    });
  }

  /**
   * Like `sleep`, but uses less CPU: if nothing else is due, it moves the clock immediately.
   * Await the result right away: code between the call and the `await` might see the clock already advanced.
   */
  spend(span: Micros): Promise<void> {
    const at = micros(this.#now + span);
    const isAlone =
      this.#current?.state === 'running' &&
      !this.#firstReady &&
      this.#outsideCalls.size > 0 &&
      !this.#clock &&
      !this.#arrivals;
    if (!isAlone || span <= 0 || (this.#timers[0]?.at ?? at + 1) <= at) return this.sleep(span);
    this.#moveClock(at);
    return resolved;
  }

  /** Waits until everything else that's due at this instant has run. */
  settled(): Promise<void> {
    return this.block<void>('this instant to end', (wake) => this.#pushTimer(this.#now, true, wake));
  }

  /** Calls `fire` after a delay of `span`. `fire` can't wait for anything, but it can wake or spawn processes. */
  after(span: Micros, fire: () => void): Cancel {
    const timer = this.#pushTimer(micros(this.#now + Math.max(0, span)), false, fire);
    return () => {
      timer.fire = undefined;
    };
  }

  /**
   * Blocks the running process until it's woken. `register` receives
   * the function that wakes the process. `waitsFor` describes the wait in error messages.
   */
  block<T>(waitsFor: WaitsFor, register: (wake: (value: T) => void) => void): Promise<T> {
    const process = this.#current;
    if (!process) {
      const message = `only a process can wait for ${describeWait(waitsFor)}; a program waits ${HOW_TO_WAIT}`;
      return Promise.reject(new Error(message));
    }
    if (process.state !== 'running') {
      const message = `process "${process.name}" waits for two things at once: ${describeWait(process.waitsFor)} and ${describeWait(waitsFor)}; await the first, or spawn a process for each and join them`;
      return Promise.reject(new ProcessError(process.name, message));
    }
    process.state = 'blocked';
    process.waitsFor = waitsFor;
    return new Promise<T>((resolve) => {
      let woken = false;
      register((value) => {
        if (woken || process.state === 'stopped') return;
        woken = true;
        this.#makeReady(process, resolve, value);
      });
      void resolved.then(() => this.#release(process));
    });
  }

  /**
   * Runs `body` as a simulated process, and keeps the clock moving until `body` ends.
   * You can use this method from outside the simulation or from inside, such as in a custom hook.
   */
  call<T>(name: string, body: () => Promise<T>): Promise<T> {
    const process = new Process(name, this.cause);
    if (this.#current) return this.#callFromInside(process, body);
    return new Promise<T>((resolve, reject) => {
      const once =
        <V>(pass: (value: V) => void) =>
        (value: V): void => {
          if (!this.#outsideCalls.delete(call)) return;
          pass(value);
          this.#yield();
        };
      const madeAt = new Error(name);
      const fail = once(reject);
      const call: OutsideCall = {
        name,
        meanwhile: this.#arrivals?.hasPending,
        madeAt,
        fail: (error) => fail(attachCallSite(madeAt, error)),
      };
      this.#outsideCalls.add(call);
      const answer = once(resolve);
      this.#start(process, body, (outcome) =>
        'error' in outcome ? call.fail(outcome.error) : answer(outcome.value),
      );
    });
  }

  /** Resets the clock to 0. Pending timers keep their remaining time. */
  resetClock(): void {
    const shift = this.#now;
    this.#now = 0 as Micros;
    for (const timer of this.#timers) timer.at = (timer.at - shift) as Micros;
  }

  /**
   * Abandons every pending `Simulation.call`: their promises never settle. Resolves once no process is running.
   * A new `Simulation.call` starts the simulation again.
   */
  async letGo(): Promise<void> {
    this.#outsideCalls.clear();
    do await host.macrotask();
    while (this.#current);
  }

  /**
   * Sets aside all pending timers and ready processes, so that only new work runs. They continue after `limit`,
   * or when you call the returned function, which says whether they were still paused.
   */
  pausePendingWork(limit: Micros): () => boolean {
    const [timers, firstReady, pausedAt] = [this.#timers, this.#firstReady, this.#now];
    this.#timers = [];
    this.#firstReady = undefined;
    let isPaused = true;
    const resume = (): boolean => {
      if (!isPaused) return false;
      isPaused = false;
      for (const timer of timers) timer.at = micros(timer.at + this.#now - pausedAt);
      // A sorted array is a valid heap.
      this.#timers = [...timers, ...this.#timers].sort((a, b) => (firesBefore(a, b) ? -1 : 1));
      for (let turn = firstReady; turn; turn = turn.next)
        this.#makeReady(turn.process, turn.resume, turn.value);
      return true;
    };
    this.after(limit, resume);
    return resume;
  }

  /** The calls into the simulation that haven't returned yet. */
  get outstanding(): readonly { readonly name: string; readonly madeAt: Error }[] {
    return [...this.#outsideCalls];
  }

  /**
   * Runs a custom plugin or hook, which may be sync or async. If the custom code gets stuck waiting for something
   * outside the simulation, this method rejects with a NeverSettledError.
   */
  runReaderCode<T>(name: string, run: () => T | PromiseLike<T>): T | Promise<T> {
    host.entering(name);
    const result = run();
    if (!isThenable(result)) return result;
    const process = this.#current;
    if (!process) return Promise.resolve(result);
    return new Promise<T>((resolve, reject) => {
      const done =
        <V>(pass: (value: V) => void) =>
        (value: V): void => {
          if (process.abandon !== reject) return;
          process.abandon = undefined;
          // Another process can settle the promise first, as in `Promise.race([timer, allArrived])`.
          if (process.awaitsTimer) this.#makeReady(process, pass, value);
          else pass(value);
        };
      process.abandon = reject;
      result.then(done(resolve), done(reject));
    });
  }

  /**
   * Loads a module on demand: `sim.load(() => import('./delete.ts'))`. The clock stops and no other process runs in
   * the meantime, so the result is the same whether or not the module was already loaded.
   *
   * Even an `import()` of a loaded module is slow, so pass the same function each time where that happens often.
   */
  async load<T>(importModule: () => Promise<T>): Promise<T> {
    const phase = this.#phase;
    this.#phase = 'yielding';
    try {
      const module = await (this.#modules.get(importModule) ?? importModule());
      this.#modules.set(importModule, module);
      return module as T;
    } finally {
      this.#phase = phase;
      this.#watchForStuckProcess();
    }
  }

  /**
   * Waits for something outside the simulation, such as a real server's response. During the wait, the
   * virtual clock moves only while a newer `Simulation.call` is in progress.
   * `begin` must never reject. It must resolve with plain data, because the value may be saved for a replay.
   */
  async waitForOutside<T>(waitsFor: string, begin: () => Promise<T>): Promise<T> {
    const { Arrivals } = await this.load(() => import('./arrivals.ts'));
    const arrivals = (this.#arrivals ??= new Arrivals(this.#replay, ARRIVALS));
    return this.block<T>(waitsFor, (wake) => {
      arrivals.add(begin, wake, (arrival) => {
        if (this.#clock) this.inject(ARRIVALS, arrival);
        return this.#clock !== undefined;
      });
    });
  }

  /** Sets the handler for messages sent with `inject(port, message)`. Each message gets its own process. */
  onInject(port: string, handler: (message: unknown) => Promise<void>): void {
    this.#ports.set(port, handler);
  }

  /** Queues a message from outside the simulation. Once delivered, the message is listed in `injections`. */
  inject(port: string, message: unknown): void {
    const at = Math.max(this.#now, this.#clock?.now() ?? 0) as Micros;
    this.replay([{ at, port, message }]);
    this.#drive();
  }

  /** Delivers the messages that `inject` sent in another run, at their original times. */
  replay(injections: readonly Injection[]): void {
    for (const injection of injections) this.#pushTimer(injection.at, true, () => this.#deliver(injection));
  }

  /**
   * Keeps the simulation running until you call `stop`, even if nothing is waiting for a result. Pass a `clock`
   * to run in real time until then. That clock should start at the simulation's current time.
   */
  serve(clock?: RealClock): { stop(): void } {
    const before = this.#clock;
    this.#clock = clock ?? before;
    this.#serving = true;
    this.#drive();
    return {
      stop: () => {
        this.#serving = false;
        this.#drive();
        this.#clock = before;
      },
    };
  }

  async #callFromInside<T>(process: Process, body: () => Promise<T>): Promise<T> {
    let outcome: Settled<T> | undefined;
    this.#start(process, body, (result) => (outcome = result));
    await this.join(process);
    if (!outcome) throw new ProcessError(process.name, `process "${process.name}" was stopped`);
    if ('error' in outcome) throw outcome.error;
    return outcome.value;
  }

  /** Queues the process to run `body`. When `body` ends, `onEnd` gets its result or its error. */
  #start<T>(process: Process, body: () => Promise<T>, onEnd: (outcome: Settled<T>) => void): void {
    const resume = async (): Promise<void> => {
      let outcome: Settled<T>;
      try {
        outcome = { value: await body() };
      } catch (error) {
        outcome = { error };
      }
      if (process.state === 'stopped') return;
      process.finish('ended');
      if (this.#current === process) this.#current = undefined;
      onEnd(outcome);
      this.#dispatch();
    };
    this.#makeReady(process, resume);
  }

  #makeReady(process: Process, resume: Turn['resume'], value?: unknown): void {
    process.awaitsTimer = false;
    const turn: Turn = { process, resume, value, next: undefined };
    if (this.#firstReady) (this.#lastReady as Turn).next = turn;
    else this.#firstReady = turn;
    this.#lastReady = turn;
    this.#drive();
  }

  /** Ends a process's turn after it has blocked or been stopped, and runs the next process. */
  #release(process: Process): void {
    if (this.#current !== process) return;
    this.#current = undefined;
    this.#dispatch();
  }

  get #shouldRun(): boolean {
    return this.#outsideCalls.size > 0 || this.#serving;
  }

  /**
   * Starts the simulation if it's idle and has work to do. Otherwise, interrupts its wait for real time or an
   * outside result.
   */
  #drive(): void {
    if (this.#phase === 'idle' && this.#shouldRun) return this.#yield();
    this.#clock?.interrupt();
    this.#arrivals?.interrupt();
  }

  /** Pauses the simulation for one turn of the event loop, so that code outside the simulation can run. */
  #yield(): void {
    if (this.#phase !== 'yielding') this.#pause(host.macrotask());
  }

  #pause(until: Promise<void>): void {
    this.#phase = 'yielding';
    void until.then(() => {
      this.#phase = 'driving';
      this.#busySince = this.#clock?.now() ?? 0;
      this.#watchForStuckProcess();
      if (this.#current) return;
      // An idle simulation mustn't become `host.simulation` again, because the next program may have started.
      if (this.#shouldRun) this.#dispatch();
      else this.#phase = 'idle';
    });
  }

  /** The main loop. Resumes the next ready process, or fires timers until a process is ready. */
  #dispatch(): void {
    host.simulation = this;
    while (this.#phase === 'driving' && !this.#current) {
      const next = this.#firstReady;
      if (!this.#shouldRun) {
        this.#phase = 'idle'; // Ready processes wait for the calling program's next call.
      } else if (next) {
        this.#firstReady = next.next;
        if (next.process.state === 'stopped') continue;
        this.#current = next.process;
        next.process.state = 'running';
        next.process.resuming?.();
        if (++this.#resumesAtInstant > RESUMES_PER_INSTANT_MAX) this.#stopRunaway(next.process);
        else next.resume(next.value as never);
      } else if (this.#arrivals?.deliver()) {
        // Nothing more to do: `deliver()` has already woken a process.
      } else if (this.#clock && !this.#isDue(this.#clock)) {
        this.#pause(this.#clock.waitUntil(this.#timers[0]?.at));
      } else if (this.#clock && this.#clock.now() - this.#busySince > BUSY_MICROS_MAX) {
        this.#yield();
      } else {
        const arrival = this.#clock ? undefined : this.#arrivals?.next(this.#outsideCalls);
        if (arrival) this.#pause(arrival);
        else if (!this.#fireNextTimer()) this.#failStalledCalls();
      }
    }
  }

  #fireNextTimer(): boolean {
    const timer = this.#popTimer();
    if (!timer) return false;
    if (timer.fire) {
      if (timer.at > this.#now) this.#moveClock(timer.at);
      timer.fire();
    }
    return true;
  }

  #moveClock(to: Micros): void {
    this.#now = to;
    this.#resumesAtInstant = 0;
    host.clockMoved(to);
  }

  #isDue(clock: RealClock): boolean {
    const [next] = this.#timers;
    return next !== undefined && next.at <= clock.now();
  }

  /** Rejects pending calls such as `cluster.sleep()`. Nothing is left to run, so they would never finish. */
  #failStalledCalls(): void {
    for (const call of [...this.#outsideCalls]) {
      const message = `${call.name} waits for ever: nothing is left in the cluster that could happen`;
      call.fail(new ProcessError(call.name, message));
    }
  }

  /**
   * Detects a process that awaits something outside the simulation, such as `fetch`. Such a process never
   * hands control back, so it's still `#current` on the next turn of the event loop.
   */
  #watchForStuckProcess(): void {
    if (this.#watched) return;
    this.#watched = true;
    void host.macrotask().then(() => {
      this.#watched = false;
      if (this.#phase !== 'driving' || !this.#current) return;
      this.#watchForStuckProcess();
      this.#unstick(this.#current);
    });
  }

  /** Blocks a stuck process until its next timer fires. If it has no timer, its wait fails. */
  #unstick(process: Process): void {
    if (process.timers > 0) {
      process.state = 'blocked';
      process.awaitsTimer = true;
      return this.#release(process);
    }
    const why = `process "${process.name}" waits for something outside the simulation`;
    const howToWait = process.name.startsWith('kube-scheduler')
      ? "with state.handle.sleep('2s')"
      : HOW_TO_WAIT;
    const { abandon } = process;
    process.abandon = undefined;
    if (abandon) abandon(new NeverSettledError(`${why}: a promise that never settles; wait ${howToWait}`));
    else
      this.#stop(
        process,
        `${why} (a timer, the network, or a promise that never settles); wait ${howToWait}`,
      );
  }

  #stopRunaway(process: Process): void {
    const why = `processes were resumed ${RESUMES_PER_INSTANT_MAX} times at ${formatDuration(this.#now)}`;
    this.#stop(process, `process "${process.name}" never lets the clock move: ${why}`);
  }

  #stop(process: Process, message: string): void {
    process.finish('stopped');
    this.#resumesAtInstant = 0;
    this.#fail(process, new ProcessError(process.name, message));
    this.#release(process);
  }

  /** Rejects every pending `Simulation.call`, because any of them may depend on the failed `process`. */
  #fail(process: Process, error: unknown): void {
    const message = `process "${process.name}" failed: ${error instanceof Error ? error.message : String(error)}`;
    const failure = error instanceof ProcessError ? error : new ProcessError(process.name, message, error);
    for (const call of [...this.#outsideCalls]) call.fail(failure);
  }

  #deliver(injection: Injection): void {
    const handler = this.#ports.get(injection.port);
    if (!handler) throw new Error(`nothing listens at the port '${injection.port}'`);
    this.injections.push(injection);
    this.spawn(injection.port, () => handler(injection.message));
  }

  #pushTimer(at: Micros, outside: boolean, fire: () => void): Timer {
    const timer: Timer = { at, outside, seq: this.#seq++, fire };
    const heap = this.#timers;
    heap.push(timer);
    let child = heap.length - 1;
    while (child > 0) {
      const parent = (child - 1) >> 1;
      if (!firesBefore(timer, heap[parent] as Timer)) break;
      heap[child] = heap[parent] as Timer;
      child = parent;
    }
    heap[child] = timer;
    return timer;
  }

  #popTimer(): Timer | undefined {
    const heap = this.#timers;
    const top = heap[0];
    const last = heap.pop();
    if (!top || !last || heap.length === 0) return top;
    let parent = 0;
    for (;;) {
      let child = 2 * parent + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && firesBefore(heap[child + 1] as Timer, heap[child] as Timer)) child++;
      if (!firesBefore(heap[child] as Timer, last)) break;
      heap[parent] = heap[child] as Timer;
      parent = child;
    }
    heap[parent] = last;
    return top;
  }
}

/** Attaches the caller's stack as `calledAt`. The error's own stack only shows lines inside the engine. */
function attachCallSite(madeAt: Error, error: unknown): unknown {
  if (error instanceof Error && Object.isExtensible(error) && !('calledAt' in error))
    Object.defineProperty(error, 'calledAt', { value: madeAt });
  return error;
}

function firesBefore(a: Timer, b: Timer): boolean {
  if (a.at !== b.at) return a.at < b.at;
  if (a.outside !== b.outside) return b.outside;
  return a.seq < b.seq;
}

export function isThenable<T>(value: T | PromiseLike<T>): value is PromiseLike<T> {
  return typeof value === 'object' && value !== null && 'then' in value && typeof value.then === 'function';
}
