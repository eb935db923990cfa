/**
 * Replaces the globals that a program can't use with functions that say what to write instead. This only helps
 * readers. The frame's policy (sandbox/frame-document.ts) is what blocks the network.
 */
import { CellException } from '../errors/errors.ts';
import type { CellError } from '../protocol.ts';

const realTime = {
  message: (name: string) => `${name} waits in real time, but the cluster has its own clock.`,
  hint: "Use `await cluster.sleep('2s')`.",
  plugin: "Use `await state.handle.sleep('2s')`, or `state.handle.sleep('2s').then(…)` to act later.",
  webhook: "Move the hook into the file that creates `cluster`, and use `await cluster.sleep('2s')`.",
  controller: "Return `{ requeueAfter: '2s' }` from `reconcile` to be called again.",
};
const network = {
  message: (name: string) => `${name} doesn't work here, because programs have no network.`,
  hint: "Talk to the simulated cluster instead: `await cluster.kubectl('get pods')`.",
  plugin: 'Put the data in a constant, or in a label that you read from `node.labels`.',
  webhook: 'Put the server’s answer in a constant instead.',
  controller: 'Put the server’s answer in a constant instead.',
};
const threads = {
  message: (name: string) => `${name} doesn't work here, because a program has only one thread.`,
  hint: 'Start two calls and await them together: `await Promise.all([…])`.',
};

const forbidden = {
  setTimeout: realTime,
  setInterval: realTime,
  setImmediate: realTime,
  fetch: network,
  XMLHttpRequest: network,
  WebSocket: network,
  EventSource: network,
  WebTransport: network,
  importScripts: network,
  Worker: threads,
  SharedWorker: threads,
};

/** Replaces the forbidden globals. Call this after loading all code that needs the real ones. */
export function forbidGlobals(): void {
  for (const [name, { message, hint }] of Object.entries(forbidden)) {
    if (!(name in globalThis)) continue;
    // This isn't an arrow function, because `new WebSocket(…)` has to reach the error too.
    function value(): never {
      // Create the error inside the function, so that its stack points to the program's call.
      throw new CellException({ name: 'NotAvailable', message: message(name), hint });
    }
    Object.defineProperty(globalThis, name, {
      value,
      configurable: true,
      writable: true,
    });
  }
}

/**
 * Replaces a hint that needs `cluster`, if the error comes from a plugin, a webhook or a controller.
 * @param process the name of the simulated process that was running, such as `kube-scheduler`
 */
export function withCallerHint(error: CellError, process = ''): CellError {
  const hints = [realTime, network].find(({ hint }) => hint === error.hint);
  if (!hints) return error;
  // A plugin's factory runs before the scheduler's process does, so also go by the file.
  const file = error.file?.split('/').at(-1);
  if (process.startsWith('kube-scheduler') || file === 'plugin.ts') return { ...error, hint: hints.plugin };
  if (file === 'webhook.ts') return { ...error, hint: hints.webhook };
  return process.startsWith('controller/') ? { ...error, hint: hints.controller } : error;
}
