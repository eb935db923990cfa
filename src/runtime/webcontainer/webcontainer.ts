/**
 * The runtime that runs programs with Node.js in the page's WebContainer. It uses threads (fast-path.ts) if
 * they pass a self-test, and otherwise one process per program (plain-path.ts).
 */
import type { WebContainer } from '@webcontainer/api';
import { needsNode } from '../needs-node.ts';
import {
  type CellRuntime,
  CHECKPOINTS_MAX,
  exitCodes,
  type Program,
  type RunningProgram,
  type RunOptions,
} from '../protocol.ts';
import { type Activity, abortable, createRunState, floodError, type RunState } from '../run/run-state.ts';
import { startFastPath } from './fast-path.ts';
import { fileTree } from './file-tree.ts';
import { folderOf } from './lines.ts';
import type { NodeRunMessage, NodeRunner } from './node-path.ts';
import { followContainer, rejectIfContainerLost, restartedMessage } from './page-container.ts';
import { startPlainPath } from './plain-path.ts';
import { type ProjectOptions, projectContainer } from './project.ts';
import { selfTest } from './self-test.ts';

/** A run that posts more messages than this is stopped. The sandbox has the same limit. */
const MESSAGES_MAX = 5_000;
/** How long a program has to answer a ping before it counts as stuck in a loop. */
const PING_MS = 500;
/** How long the fast path gets to run its self-test. */
const SELF_TEST_MS = 10_000;
/** How long Node.js may take to start a program. */
const START_MS = 30_000;

/**
 * The last run ID. It's shared by all runtimes on the page, because each run needs its own folder in the
 * container.
 */
let runs = 0;

export interface WebContainerRuntime extends CellRuntime {
  /** Why the fast path failed its self-test, if it did. It's set during the boot. */
  readonly whyPlain: string | undefined;
  /** Called if a program's endless loop can't be ended. */
  onStuck?: () => void;
}

export function createWebContainer(options: ProjectOptions): WebContainerRuntime {
  /** The active runs, each with a callback that fails it if the container is lost. */
  const live = new Map<RunningProgram, (reason: string, evenIfStarted: boolean) => void>();
  let node: { readonly container: WebContainer; readonly path: Promise<NodeRunner> } | undefined;
  let whyPlain: string | undefined;
  /** Resolves when Node.js has been told to kill the runs that were stopped. */
  let stopping: Promise<unknown> = Promise.resolve();

  const startWorkingRunner = async (container: WebContainer, forget: () => void): Promise<NodeRunner> => {
    if (whyPlain === undefined) {
      const fast = startFastPath(container, () => {
        forget();
        runtime.onStuck?.();
      });
      // A WebContainer implements threads in JavaScript, so they may need the globals that we replace.
      whyPlain = await selfTest(container, fast, {
        run: ++runs,
        timeoutMs: SELF_TEST_MS,
        isLikeSandbox: true,
      });
      if (whyPlain === undefined) return fast;
      fast.kill();
    }
    const plain = startPlainPath(container, () => runtime.onStuck?.());
    // Keep the globals, because the Lab works even if they can't be replaced. proof.ts checks the other runs.
    const failure = await selfTest(container, plain, {
      run: ++runs,
      timeoutMs: START_MS,
      isLikeSandbox: false,
    });
    if (failure) throw new Error(`The WebContainer started, but it doesn’t run programs. ${failure}`);
    return plain;
  };

  const boot = async (): Promise<{ container: WebContainer; path: NodeRunner }> => {
    const container = await projectContainer(options, ['engine', 'runner']);
    if (node?.container !== container) {
      const started = { container, path: startWorkingRunner(container, () => forget()) };
      node = started;
      const forget = (): void => {
        if (node === started) node = undefined;
      };
      started.path.then(({ exit }) => exit.then(forget, forget), forget);
    }
    return { container, path: await node.path };
  };
  const booted = () => rejectIfContainerLost(boot());

  const run = (program: Program, runOptions: RunOptions): RunningProgram => {
    const id = ++runs;
    const folder = folderOf(id);
    let runner: NodeRunner | undefined;
    let started = false;
    let over = false;
    let late: ReturnType<typeof setTimeout> | undefined;
    let pong: (activity: Activity) => void = () => {};
    const kill = (): void => runner?.send({ type: 'kill', run: id });
    const state = createRunState(program, runOptions, {
      command: (command, request) => runner?.send({ type: 'command', run: id, id: command, request }),
      stop() {
        over = true;
        clearTimeout(late);
        live.delete(state.run);
        const killed = new Promise<void>((resolve) => {
          pong = (activity) => {
            kill();
            state.stopped(activity);
            resolve();
          };
        });
        stopping = Promise.all([stopping, killed]);
        setTimeout(() => pong('looping'), PING_MS);
        runner?.send({ type: 'ping', run: id });
      },
      end: kill,
    });
    const fail = (message: string, hint?: string): void => {
      live.delete(state.run);
      clearTimeout(late);
      state.failed({ name: 'WebContainerError', message, ...(hint && { hint }) });
    };
    live.set(state.run, (reason, evenIfStarted) => {
      if (evenIfStarted || !started) fail(reason);
    });
    const begin = async (): Promise<void> => {
      const { container, path } = await booted();
      // Wait for stopped programs to be killed, since they may still listen on the same ports.
      if (needsNode(program.files)) await stopping;
      if (over) return;
      runner = path;
      late = setTimeout(() => {
        fail(`Node.js didn’t start your program within ${START_MS / 1000} s. Run it again.`);
        // Discard this runner, so that the next run starts a new one with a self-test.
        path.kill();
        node = undefined;
      }, START_MS);
      const receive = createReceiver(state, kill, (activity) => pong(activity));
      runner.subscribe(id, (message) => {
        started = true;
        clearTimeout(late);
        receive(message);
        if (message.type !== 'exited') return;
        live.delete(state.run);
        runner?.unsubscribe(id);
        void container.fs.rm(folder, { recursive: true, force: true }).catch(() => {});
      });
      const files = Object.entries(program.files).map(([file, text]) => [`${folder}/${file}`, text] as const);
      await container.mount(fileTree(Object.fromEntries(files)));
      if (over) return runner.unsubscribe(id);
      const { isBeside = false, isLikeSandbox = false } = runOptions;
      runner.send({
        type: 'run',
        run: id,
        files: Object.keys(program.files),
        entry: program.entry,
        isBeside,
        isLikeSandbox,
      });
      const { exitCode, printed } = await runner.exit;
      fail(`Node.js exited with code ${exitCode}, and your program stopped.`, printed);
    };
    begin().catch((error: Error) => fail(error.message));
    return state.run;
  };

  followContainer((state) => {
    const failRuns = (reason: string, evenIfStarted: boolean): void => {
      for (const lose of [...live.values()]) lose(reason, evenIfStarted);
    };
    // After an internal error, only fail the runs that haven't started, since they'd wait forever.
    if (state.kind === 'broken') failRuns(state.words, false);
    if (state.kind === 'off') failRuns(restartedMessage, true);
  });

  const runtime: WebContainerRuntime = {
    kind: 'webcontainer',
    get whyPlain() {
      return whyPlain;
    },
    boot: async (signal) => {
      await abortable(booted(), signal);
    },
    run,
    dispose() {
      for (const each of [...live.keys()]) each.kill();
      node?.path.then(
        (path) => path.kill(),
        () => {},
      );
      node = undefined;
    },
  };
  return runtime;
}

/** Creates the handler that forwards a run's messages to its `RunState`, and enforces `MESSAGES_MAX`. */
function createReceiver(
  state: RunState,
  kill: () => void,
  pong: (activity: Activity) => void,
): (message: NodeRunMessage) => void {
  let messages = 0;
  let checkpoints = 0;
  return (message) => {
    if (message.type === 'started') return state.started();
    if (message.type === 'pong') return pong(message.activity);
    if (message.type === 'exited') {
      const { exitCode, printed } = message;
      return state.failed({
        name: 'NodeExited',
        message: `Node.js exited with code ${exitCode}, and your program stopped.`,
        ...(exitCode !== exitCodes.ok && printed && { hint: printed.trim() }),
      });
    }
    state.message(message.message);
    if (message.message.type.startsWith('command-')) messages = 0;
    if (message.message.type === 'checkpoint' && ++checkpoints <= CHECKPOINTS_MAX) messages = 0;
    if (++messages > MESSAGES_MAX) {
      kill();
      state.failed(floodError);
    }
  };
}
