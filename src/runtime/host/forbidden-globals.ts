/**
 * Replaces the globals that a program can't use with functions that say what to write instead. This only helps
 * readers. The frame's policy (sandbox/frame-document.ts) is what blocks the network.
 */
import { CellException } from '../errors/errors.ts';

const realTime = {
  message: (name: string) => `${name} waits in real time, but the cluster has its own clock.`,
  hint: "Use `await cluster.sleep('2s')`.",
};
const network = {
  message: (name: string) => `${name} doesn't work here, because programs have no network.`,
  hint: "Talk to the simulated cluster instead: `await cluster.kubectl('get pods')`.",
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
    // Create the error inside the function, so that its stack points to the program's call.
    const value = () => {
      throw new CellException({ name: 'NotAvailable', message: message(name), hint });
    };
    Object.defineProperty(globalThis, name, {
      value,
      configurable: true,
      writable: true,
    });
  }
}
