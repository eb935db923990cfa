/**
 * Loaded into each Node process of the stand-in before its own code: makes stdin look like the terminal that it is in a
 * WebContainer, and tells the bridge when the process sets raw mode. The bridge reads that from file descriptor 3.
 */
import { fstatSync, writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

const BRIDGE = 3;

function hasBridge(): boolean {
  try {
    return fstatSync(BRIDGE).isSocket() || fstatSync(BRIDGE).isFIFO();
  } catch {
    return false; // npm and others start processes without it.
  }
}

if (isMainThread && process.env['STAND_IN_TERMINAL'] && hasBridge()) {
  Object.assign(process.stdin, {
    isTTY: true,
    setRawMode(raw: boolean) {
      writeSync(BRIDGE, raw ? 'raw\n' : 'cooked\n');
      return process.stdin;
    },
  });
  // A process in an endless loop stops saying this.
  setInterval(() => writeSync(BRIDGE, 'alive\n'), 250).unref();
}
