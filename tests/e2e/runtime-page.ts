/** The script of a minimal page for testing a CellRuntime. Tests control it through `runtimePage`. */

import { h, render } from 'preact';
import { describeEvent } from '../../src/browser/base/words/describe-event.ts';
import { Output } from '../../src/browser/pictures/output/output.tsx';
import { EventDescriberContext } from '../../src/browser/pictures/output/trace-list.tsx';
import { createAssetLoader } from '../../src/runtime/assets.ts';
import {
  BOOK_RUN_TIMEOUT_MS,
  type CellRuntime,
  type CommandResult,
  type RunMessage,
  type RunningProgram,
} from '../../src/runtime/protocol.ts';
import { createSandbox } from '../../src/runtime/sandbox/sandbox.ts';
import {
  type ContainerOptions,
  type ContainerState,
  followContainer,
} from '../../src/runtime/webcontainer/page-container.ts';
import { createWebContainer, type WebContainerRuntime } from '../../src/runtime/webcontainer/webcontainer.ts';

export interface RunRequest {
  files: Record<string, string>;
  entry?: string;
  timeoutMs?: number;
  patienceMs?: number;
  isLikeSandbox?: boolean;
  /** kubectl commands to queue as soon as the run has started. */
  kubectl?: string[];
  /** Ends the run this long after its first output. */
  killAfterOutputMs?: number;
  /** Leaves the run alive until the next one starts. */
  keep?: boolean;
  /** Renders the run's output in the page, as a cell does. */
  draw?: boolean;
}

export interface RunResult {
  exit: number;
  messages: RunMessage[];
  commands: CommandResult[];
  firstOutputMs: number | undefined;
}

export interface RuntimePage {
  /** Starts a runtime, and rejects if that fails. */
  boot(kind: CellRuntime['kind'], options?: ContainerOptions): Promise<void>;
  run(request: RunRequest): Promise<RunResult>;
  /** Returns why the WebContainer fell back to one process per program, or undefined if it didn't. */
  whyPlain(): string | undefined;
  dispose(): void;
  /** All states that the WebContainer has reported, in order. */
  readonly containerStates: readonly ContainerState[];
}

declare global {
  var runtimePage: RuntimePage;
}

const outputElement = document.body.appendChild(document.createElement('main'));

let runtime: CellRuntime | undefined;
let liveRun: RunningProgram | undefined;

const containerStates: ContainerState[] = [];
followContainer((state) => containerStates.push(state));

globalThis.runtimePage = {
  containerStates,

  async boot(kind, options = {}) {
    const load = createAssetLoader(new URL('/', location.href));
    runtime = kind === 'sandbox' ? createSandbox({ load }) : createWebContainer({ load, ...options });
    await runtime.boot(new AbortController().signal);
  },

  async run({
    files,
    entry = 'cell.ts',
    timeoutMs = BOOK_RUN_TIMEOUT_MS,
    patienceMs = 0,
    isLikeSandbox = false,
    kubectl = [],
    killAfterOutputMs,
    keep,
    draw,
  }) {
    if (!runtime) throw new Error('boot first');
    liveRun?.kill();
    const messages: RunMessage[] = [];
    const startedAt = performance.now();
    let firstOutputMs: number | undefined;
    const run = runtime.run(
      { files, entry },
      {
        timeoutMs,
        patienceMs,
        isLikeSandbox,
        onMessage(message) {
          messages.push(message);
          if (message.type !== 'output' || firstOutputMs !== undefined) return;
          firstOutputMs = performance.now() - startedAt;
          if (killAfterOutputMs !== undefined) setTimeout(run.kill, killAfterOutputMs);
        },
      },
    );
    const commands = kubectl.map((line) => run.command({ kind: 'kubectl', line }));
    const exit = await run.exit;
    const results = await Promise.all(commands);
    if (draw) {
      const outputs = messages.flatMap((message) => (message.type === 'output' ? [message.output] : []));
      render(
        h(EventDescriberContext.Provider, { value: describeEvent }, h(Output, { outputs })),
        outputElement,
      );
    }
    if (keep) liveRun = run;
    else run.kill();
    return { exit, messages, commands: results, firstOutputMs };
  },

  whyPlain: () => (runtime as WebContainerRuntime).whyPlain,

  dispose: () => runtime?.dispose(),
};
