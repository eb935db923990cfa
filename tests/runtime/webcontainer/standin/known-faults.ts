/**
 * Reproduces reported WebContainer bugs. It's preloaded into each process and thread of our local stand-in.
 */
import { existsSync } from 'node:fs';
import { Server } from 'node:http';
import https from 'node:https';
import { registerHooks, syncBuiltinESMExports } from 'node:module';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import threads, { Worker } from 'node:worker_threads';

Object.defineProperty(process.versions, 'webcontainer', { value: '1' });

// terminate() only ends an idle thread, so one in an endless loop never ends (stackblitz/core#3317).
const { terminate } = Worker.prototype;
Worker.prototype.terminate = async function (this: Worker) {
  for (;;) {
    const before = this.performance.eventLoopUtilization();
    await sleep(20);
    if (!(this.performance.eventLoopUtilization(before).utilization > 0.99)) return terminate.call(this);
  }
};

// ES modules are rewritten, which moves their lines (stackblitz/webcontainer-core#1827).
registerHooks({
  load(url, context, nextLoad) {
    const loaded = nextLoad(url, context);
    return url.includes('/.built/') ? { ...loaded, source: '\n'.repeat(9) + String(loaded.source) } : loaded;
  },
});

// A WebSocket server can crash (stackblitz/webcontainer-core#1880). It's rare, so a test has to opt in by
// creating the file `no-websockets`.
const { emit } = Server.prototype;
Server.prototype.emit = function (this: Server, event: string, ...args: unknown[]) {
  if (event !== 'upgrade' || !existsSync('no-websockets')) return Reflect.apply(emit, this, [event, ...args]);
  (args[1] as Duplex).destroy();
  throw new Error('Failed to parse http message');
} as typeof emit;

// Break worker threads if a test opts in. Our shared runner needs them, but they aren't documented to work.
if (process.env['STAND_IN_LACKS'] === 'threads')
  Object.assign(threads, {
    Worker: function Worker() {
      throw new Error('Worker is not implemented');
    },
  });

// Make a thread's messages depend on a global timer if a test opts in, so that they fail once it's replaced.
if (process.env['STAND_IN_LACKS'] === 'threads without timers' && threads.parentPort) {
  const post = threads.parentPort.postMessage.bind(threads.parentPort);
  threads.parentPort.postMessage = (message) => void setImmediate(post, message);
}

// A different task order could change a trace (stackblitz/webcontainer-core#980). Fake it with another seed.
if (process.env['STAND_IN_LACKS'] === 'the same trace')
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (!url.includes('/.built/')) return loaded;
      return { ...loaded, source: String(loaded.source).replace('new Cluster({', '$& seed: 2,') };
    },
  });

// A WebContainer can't serve TLS.
https.createServer = () => {
  throw new Error('TLS is not implemented');
};
syncBuiltinESMExports();
