/**
 * Preloaded into each Node.js process of the WebContainer stand-in. Makes stdin look like a terminal, as in a
 * real WebContainer, and reports changes of raw mode to bridge.ts on file descriptor 3.
 */
import { fstatSync, writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const BRIDGE_FD = 3;

function hasBridge(): boolean {
  try {
    return fstatSync(BRIDGE_FD).isSocket() || fstatSync(BRIDGE_FD).isFIFO();
  } catch {
    return false; // Child processes, such as npm's, don't inherit the descriptor.
  }
}

if (isMainThread && process.env['STAND_IN_TERMINAL'] && hasBridge()) {
  Object.assign(process.stdin, {
    isTTY: true,
    setRawMode(raw: boolean) {
      writeSync(BRIDGE_FD, raw ? 'raw\n' : 'cooked\n');
      return process.stdin;
    },
  });
  // Send a heartbeat, so that the bridge can detect an endless loop.
  setInterval(() => writeSync(BRIDGE_FD, 'alive\n'), 250).unref();
}
