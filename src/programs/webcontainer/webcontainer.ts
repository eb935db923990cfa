/**
 * The page's programs in Node.js: the same runtime as the sandbox, in the page's WebContainer. The first run starts a Node
 * process there, and the others use it again.
 */
import type { WebContainer } from '@webcontainer/api';
import {
  type CellRuntime,
  exitCodes,
  type Program,
  type RunningProgram,
  type RunOptions,
} from '../protocol.ts';
import { type Activity, abortable, createRunState, floodError, type RunState } from '../run-state.ts';
import { fileTree } from './file-tree.ts';
import { type AboutRun, type NodeProcess, startNodeProcess } from './node-process.ts';
import { followContainer, restartedWords, unlessLost } from './page-container.ts';
import { type ProjectOptions, projectContainer } from './project.ts';

/** As in the sandbox's frame. */
const MESSAGES_MAX = 5_000;
/** A program that is free answers within this time, through a terminal and a pipe. */
const PING_MS = 300;
/** How long Node.js may take to start, and then to start a program. */
const START_MS = 30_000;

/** All runtimes of a page share its container, so each run needs a folder of its own. */
let runs = 0;

export function createWebContainer(options: ProjectOptions): CellRuntime {
  /** What the page does if the container is lost. */
  const live = new Map<RunningProgram, (words: string, always: boolean) => void>();
  let node: { readonly container: WebContainer; readonly process: Promise<NodeProcess> } | undefined;

  const boot = async (): Promise<NodeProcess> => {
    const container = await projectContainer(options, ['engine', 'runner']);
    if (node?.container !== container) {
      const started = { container, process: startNodeProcess(container, () => forget()) };
      node = started;
      const forget = (): void => {
        if (node === started) node = undefined;
      };
      started.process.then(({ exit }) => exit.then(forget, forget), forget);
    }
    return inTime(node.process);
  };
  const booted = (): Promise<NodeProcess> => unlessLost(boot());

  const run = (program: Program, runOptions: RunOptions): RunningProgram => {
    const id = ++runs;
    const folder = `runs/${id}`;
    let process: NodeProcess | undefined;
    let started = false;
    let over = false;
    let late: ReturnType<typeof setTimeout> | undefined;
    let pong: (activity: Activity) => void = () => {};
    const kill = (): void => process?.send({ type: 'kill', run: id });
    const state = createRunState(program, runOptions, {
      command: (command, request) => process?.send({ type: 'command', run: id, id: command, request }),
      stop() {
        over = true;
        clearTimeout(late);
        live.delete(state.run);
        pong = (activity) => {
          kill();
          state.stopped(activity);
        };
        setTimeout(() => pong('looping'), PING_MS);
        process?.send({ type: 'ping', run: id });
      },
      end: kill,
    });
    const fail = (message: string, hint?: string): void => {
      live.delete(state.run);
      clearTimeout(late);
      state.failed({ name: 'WebContainerError', message, ...(hint && { hint }) });
    };
    live.set(state.run, (words, always) => {
      if (always || !started) fail(words);
    });
    const begin = async (): Promise<void> => {
      process = await booted();
      if (over) return;
      late = setTimeout(() => {
        fail(`Node.js didn’t start your program within ${START_MS / 1000} s. Run it again.`);
        // The next program gets another process.
        process?.kill();
        node = undefined;
      }, START_MS);
      const { container } = process;
      const receive = receiver(state, kill, (activity) => pong(activity));
      process.follow(id, (message) => {
        started = true;
        clearTimeout(late);
        receive(message);
        if (message.type !== 'exited') return;
        live.delete(state.run);
        process?.forget(id);
        void container.fs.rm(folder, { recursive: true, force: true }).catch(() => {});
      });
      const files = Object.entries(program.files).map(([file, text]) => [`${folder}/${file}`, text] as const);
      await container.mount(fileTree(Object.fromEntries(files)));
      if (over) return process.forget(id);
      const { isBeside = false } = runOptions;
      process.send({ type: 'run', run: id, folder, entry: program.entry, isBeside });
      const { exitCode, printed } = await process.exit;
      fail(`Node.js exited with code ${exitCode}, and your program stopped.`, printed);
    };
    begin().catch((error: Error) => fail(error.message));
    return state.run;
  };

  followContainer((state) => {
    const tell = (words: string, always: boolean): void => {
      for (const lose of [...live.values()]) lose(words, always);
    };
    // Without an answer, a program that hasn't started would wait forever.
    if (state.kind === 'broken') tell(state.words, false);
    if (state.kind === 'off') tell(restartedWords, true);
  });

  return {
    kind: 'webcontainer',
    can: { node: true, http: true, npm: true },
    boot: async (signal) => {
      await abortable(booted(), signal);
    },
    run,
    dispose() {
      for (const each of [...live.keys()]) each.kill();
      node?.process.then(
        (process) => process.kill(),
        () => {},
      );
      node = undefined;
    },
  };
}

/** A process that's late is there for the next program. */
function inTime(starting: Promise<NodeProcess>): Promise<NodeProcess> {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const late = new Promise<never>((_resolve, reject) => {
    const words = `Node.js didn’t start within ${START_MS / 1000} s. Try again, or reload the page.`;
    timer = setTimeout(() => reject(new Error(words)), START_MS);
  });
  return Promise.race([starting, late]).finally(() => clearTimeout(timer));
}

/** Passes on what the process says about a run. */
function receiver(
  state: RunState,
  kill: () => void,
  pong: (activity: Activity) => void,
): (message: AboutRun) => void {
  let messages = 0;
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
    if (++messages > MESSAGES_MAX) {
      kill();
      state.failed(floodError);
    }
  };
}
