/**
 * The page's side of the sandbox, which is the default runtime. Programs run in a worker, inside a frame with an
 * opaque origin and no network, so they can't reach the page, its storage or a server. The sandbox needs no headers,
 * and works over plain HTTP and offline.
 */

import { jsonIfValid } from '@one-pod/simulator/api/encoding/json-if-valid.ts';
import type { LoadAsset } from '../assets.ts';
import { failureMessage, failureOf, SandboxError, type SandboxFailure } from '../failure.ts';
import type { CellError, CellRuntime, Program, RunningProgram, RunOptions } from '../protocol.ts';
import { abortable, createRunState, floodError, type RunState } from '../run/run-state.ts';
import { frameDocument } from './frame-document.ts';
import type { FrameToPage, PageToFrame } from './messages.ts';

export interface SandboxOptions {
  load: LoadAsset;
}

export function createSandbox(options: SandboxOptions): CellRuntime {
  const states = new Map<number, RunState>();
  /** The runs that no frame has started yet, each with the function that sends it again. */
  const pendingRuns = new Map<number, () => void>();
  let runs = 0;
  let frame: Promise<Frame> | undefined;

  const openedFrame = (): Promise<Frame> => {
    if (frame) return frame;
    const opening = openFrame(options, receive);
    frame = opening;
    opening
      .then((opened) => opened.ready)
      .catch(() => {
        if (frame === opening) frame = undefined; // The next run tries again.
      });
    return opening;
  };

  /** Replaces a frame that hangs or is flooded. The runs that it has started fail, and the others move to the new frame. */
  const replaceFrame = () => {
    frame?.then((opened) => opened.close(), ignore);
    frame = undefined;
    for (const [id, state] of states) {
      if (pendingRuns.has(id)) continue;
      state.failed(errorOf({ reason: 'frame-replaced' }));
      states.delete(id);
    }
    for (const begin of pendingRuns.values()) begin();
  };

  const receive = (message: FrameToPage) => {
    const state = 'run' in message ? states.get(message.run) : undefined;
    if (!state || !('run' in message)) return;
    pendingRuns.delete(message.run);
    switch (message.type) {
      case 'started':
        state.started();
        return;
      case 'loading':
      case 'loaded':
        state[message.type]();
        return;
      case 'message':
        state.message(message.message);
        return;
      case 'trace':
        // A program can post anything, even invalid JSON.
        state.message(jsonIfValid(message.json));
        return;
      case 'stopped':
        states.delete(message.run);
        state.stopped(message.activity);
        return;
      case 'failed':
        states.delete(message.run);
        state.failed(errorOf(message.failure));
        return;
      case 'flooded':
        state.failed(floodError);
        replaceFrame();
    }
  };

  const run = (program: Program, runOptions: RunOptions): RunningProgram => {
    const id = ++runs;
    const send = (message: PageToFrame) => {
      frame?.then((opened) => opened.send(message), ignore);
    };
    const end = () => {
      states.delete(id);
      pendingRuns.delete(id);
      send({ type: 'end', run: id });
    };
    const state = createRunState(program, runOptions, {
      command: (command, request) => send({ type: 'command', run: id, id: command, request }),
      stop(isTimedOut) {
        if (pendingRuns.has(id)) return end(); // There is nothing to wait for.
        send({ type: 'stop', run: id, isTimedOut });
        // If the frame doesn't confirm the stop, it's flooded or hung, so replace it.
        const giveUp = (): void => {
          if (!states.has(id)) return;
          state.stopped('looping');
          replaceFrame();
        };
        setTimeout(giveUp, isTimedOut ? ANSWER_MS : BUSY_ANSWER_MS);
      },
      end,
    });
    states.set(id, state);
    let triesLeft = START_TRIES;
    const begin = () => {
      openedFrame()
        .then((opened) => {
          const { fork, rewound, reusesWorker = false } = runOptions;
          const past = { ...(fork && { fork }), ...(rewound && { rewound }) };
          if (states.has(id)) opened.send({ type: 'run', run: id, program, past, reusesWorker });
          return opened.ready;
        })
        .catch((error: Error) => {
          const failure = failureOf(error);
          if (isTransient(failure) && pendingRuns.has(id) && --triesLeft > 0) return begin();
          end();
          state.failed(errorOf(failure));
        });
    };
    pendingRuns.set(id, begin);
    begin();
    return state.run;
  };

  return {
    kind: 'sandbox',
    boot: (signal) =>
      abortable(
        openedFrame().then((opened) => opened.ready),
        signal,
      ),
    run,
    dispose() {
      for (const state of states.values()) state.run.kill();
      replaceFrame();
    },
  };
}

/** Whether a failure may just come from a busy computer, so that it's worth retrying with a new frame. */
const isTransient = ({ reason }: SandboxFailure): boolean => reason === 'timeout' || reason === 'unexpected';

function errorOf(failure: SandboxFailure): CellError {
  return { name: 'BrowserError', message: failureMessage(failure), failure };
}

/** Swallows the error of a frame that failed to open, because `begin` or `boot` reports it. */
function ignore(): void {}

interface Frame {
  /** Resolves when the first worker is ready. You can send runs before that. */
  ready: Promise<void>;
  send(message: PageToFrame): void;
  close(): void;
}

/**
 * The file names that the frame may ask the page to download. This keeps requests inside the runtime's
 * folder.
 */
const BUILT_FILE = /^[\w-]+\.js$/;
const BOOT_MS = 15_000;
const START_TRIES = 2;
/** If a new frame is silent for this long, a policy may have blocked its script. */
const SILENT_MS = 1_500;
/**
 * How long the frame has to confirm stopping a timed-out run. It must be shorter than `STOP_MS` in
 * run-state.ts.
 */
const ANSWER_MS = 900;
/**
 * How long the frame has to confirm any other stop. It's generous, because the computer is probably just
 * busy, and replacing the frame would end the next run.
 */
const BUSY_ANSWER_MS = 15_000;

async function openFrame(options: SandboxOptions, receive: (message: FrameToPage) => void): Promise<Frame> {
  const script = await options.load('frame.js').catch(async (error: Error) => {
    throw new SandboxError((await policyFailure()) ?? failureOf(error));
  });
  const element = document.createElement('iframe');
  element.setAttribute('sandbox', 'allow-scripts');
  element.hidden = true;
  element.title = 'Where programs run';
  element.srcdoc = frameDocument(script);
  const { port1: port, port2: framePort } = new MessageChannel();
  const close = () => {
    port.close();
    element.remove();
  };
  // The port queues messages until the frame listens.
  const send = (message: PageToFrame) => port.postMessage(message);

  const ready = new Promise<void>((resolve, reject) => {
    const fail = (failure: SandboxFailure) => {
      clearTimeout(timer);
      clearTimeout(silent);
      removeEventListener('message', connect);
      close();
      reject(new SandboxError(failure));
    };
    const failByPolicy = async (otherwise?: SandboxFailure) => {
      const failure = (await policyFailure(otherwise)) ?? otherwise;
      if (failure) fail(failure);
    };
    const silent = setTimeout(failByPolicy, SILENT_MS);
    const timer = setTimeout(() => fail({ reason: 'timeout' }), BOOT_MS);
    const connect = (event: MessageEvent) => {
      if (event.source !== element.contentWindow) return;
      removeEventListener('message', connect);
      clearTimeout(silent);
      element.contentWindow?.postMessage('one-pod-page', '*', [framePort]);
    };
    addEventListener('message', connect);
    port.onmessage = ({ data }: MessageEvent<FrameToPage>) => {
      if (data.type === 'need') {
        sendAsset(options.load, data.name, send);
      } else if (data.type === 'broken') {
        void failByPolicy(data.failure);
      } else if (data.type === 'ready') {
        clearTimeout(timer);
        resolve();
      } else if (data.type === 'failed') {
        // Wait for `ready`. If the whole frame is broken, its own error explains the cause better.
        ready.then(() => receive(data), ignore);
      } else {
        receive(data);
      }
    };
  });
  document.body.append(element);
  return { ready, send, close };
}

/** Checks whether the server's Content-Security-Policy is the real cause. */
async function policyFailure(symptom?: SandboxFailure): Promise<SandboxFailure | undefined> {
  const probe = await import('./blocking-directive.ts').catch(() => undefined);
  const directive = await probe
    ?.findBlockingDirective(symptom?.reason === 'worker-refused')
    .catch(() => undefined);
  return directive ? { reason: 'policy', directive } : undefined;
}

async function sendAsset(load: LoadAsset, name: string, send: (message: PageToFrame) => void): Promise<void> {
  try {
    if (!BUILT_FILE.test(name)) throw new Error(`There is no ${name}.`);
    send({ type: 'asset', name, text: await load(name) });
  } catch (error) {
    const failure = failureOf(error);
    send({ type: 'no-asset', name, failure, message: failureMessage(failure) });
  }
}
