/**
 * The page's side of the sandbox, the runtime of every cell unless a reader chooses another. Reader code runs in a
 * worker of a frame that has an opaque origin and a policy without network, so it reaches neither the page, nor what
 * the site stores, nor any server; it needs no headers and works on plain http and offline. This file is small: what
 * is large (the engine, the parser) is loaded when a first cell is about to run.
 */

import type { LoadAsset } from '../assets.ts';
import { isYaml } from '../card-text.ts';
import { failureMessage, failureOf, SandboxError, type SandboxFailure } from '../failure.ts';
import type { CellError, CellRuntime, Program, RunningProgram, RunOptions } from '../protocol.ts';
import { abortable, createRunState, floodError, type RunState } from '../run/run-state.ts';
import { frameDocument } from './frame-document.ts';
import type { FrameToPage, PageToFrame, SentProgram } from './messages.ts';

export interface SandboxOptions {
  load: LoadAsset;
  /** Where the hidden frame goes; the page's body by default. */
  parent?: HTMLElement;
  /** Where the types are in a text of the book. Undefined for any other text. */
  typesOf?: (text: string) => string | undefined;
}

export function createSandbox(options: SandboxOptions): CellRuntime {
  const states = new Map<number, RunState>();
  /** The runs that no frame has started yet, each with the function that sends it again. */
  const unbegun = new Map<number, () => void>();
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

  /** A frame that was flooded, or hangs, goes with the runs that it has begun; the others get a fresh one. */
  const replaceFrame = () => {
    frame?.then((opened) => opened.close(), ignore);
    frame = undefined;
    for (const [id, state] of states) {
      if (unbegun.has(id)) continue;
      state.failed(errorOf({ reason: 'frame-replaced' }));
      states.delete(id);
    }
    for (const begin of unbegun.values()) begin();
  };

  const receive = (message: FrameToPage) => {
    const state = 'run' in message ? states.get(message.run) : undefined;
    if (!state || !('run' in message)) return;
    unbegun.delete(message.run);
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
        state.message(parsed(message.json));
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

  const withTypes = (program: Program): SentProgram => {
    const types = Object.entries(program.files).map(([file, text]) => [
      file,
      isYaml(file) ? '' : options.typesOf?.(text),
    ]);
    return types.some(([, known]) => known === undefined)
      ? program
      : { ...program, types: Object.fromEntries(types) };
  };

  const run = (program: Program, runOptions: RunOptions): RunningProgram => {
    const id = ++runs;
    const send = (message: PageToFrame) => {
      frame?.then((opened) => opened.send(message), ignore);
    };
    const end = () => {
      states.delete(id);
      unbegun.delete(id);
      send({ type: 'end', run: id });
    };
    const state = createRunState(program, runOptions, {
      command: (command, request) => send({ type: 'command', run: id, id: command, request }),
      stop(isTimedOut) {
        if (unbegun.has(id)) return end(); // There is nothing to wait for.
        send({ type: 'stop', run: id, isTimedOut });
        // A frame that does not answer is flooded, or hangs.
        setTimeout(() => {
          if (!states.has(id)) return;
          state.stopped('looping');
          replaceFrame();
        }, ANSWER_MS);
      },
      end,
    });
    states.set(id, state);
    const begin = () => {
      openedFrame()
        .then((opened) => {
          const { fork, rewound, reusesWorker = false } = runOptions;
          const past = {
            ...(fork && { fork: { ...fork, original: withTypes(fork.original) } }),
            ...(rewound && { rewound }),
          };
          if (states.has(id))
            opened.send({ type: 'run', run: id, program: withTypes(program), past, reusesWorker });
          return opened.ready;
        })
        .catch((error: Error) => {
          end();
          state.failed(errorOf(failureOf(error)));
        });
    };
    unbegun.set(id, begin);
    begin();
    return state.run;
  };

  return {
    kind: 'sandbox',
    can: { node: false, http: false, npm: false },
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

function errorOf(failure: SandboxFailure): CellError {
  return { name: 'BrowserError', message: failureMessage(failure), failure };
}

/** A program can post anything as its trace. */
function parsed(json: string): unknown {
  try {
    return JSON.parse(json);
  } catch {
    return undefined;
  }
}

/** For a frame that failed to open: `begin` or `boot` has reported that. */
function ignore(): void {}

interface Frame {
  /** Resolves when a first run would begin at once; runs may be sent before. */
  ready: Promise<void>;
  send(message: PageToFrame): void;
  close(): void;
}

/** The page fetches for the frame, so what it is asked for must lie in the folder of what was built. */
const BUILT_FILE = /^[\w-]+\.js$/;
const BOOT_MS = 15_000;
/** A frame that has said nothing for this long may have been forbidden to. */
const SILENT_MS = 1_500;
/** Shorter than what a run state waits for a realm to stop. */
const ANSWER_MS = 900;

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
  // What is sent before the frame listens waits in the port.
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
        answerNeed(options.load, data.name, send);
      } else if (data.type === 'broken') {
        void failByPolicy(data.failure);
      } else if (data.type === 'ready') {
        clearTimeout(timer);
        resolve();
      } else if (data.type === 'failed') {
        // If the whole frame is broken, its failure names the cause better.
        ready.then(() => receive(data), ignore);
      } else {
        receive(data);
      }
    };
  });
  (options.parent ?? document.body).append(element);
  return { ready, send, close };
}

/** Checks whether the server's Content-Security-Policy is the real cause. */
async function policyFailure(symptom?: SandboxFailure): Promise<SandboxFailure | undefined> {
  const probe = await import('./policy-in-the-way.ts').catch(() => undefined);
  const directive = await probe?.policyInTheWay(symptom?.reason === 'worker-refused');
  return directive ? { reason: 'policy', directive } : undefined;
}

async function answerNeed(
  load: LoadAsset,
  name: string,
  send: (message: PageToFrame) => void,
): Promise<void> {
  try {
    if (!BUILT_FILE.test(name)) throw new Error(`There is no ${name}.`);
    send({ type: 'asset', name, text: await load(name) });
  } catch (error) {
    const failure = failureOf(error);
    send({ type: 'no-asset', name, failure, message: failureMessage(failure) });
  }
}
