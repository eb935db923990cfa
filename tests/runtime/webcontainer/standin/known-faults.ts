/** Loaded into each Node process and thread of the stand-in: what people have reported about real WebContainers. */
import { existsSync } from 'node:fs';
import { Server } from 'node:http';
import https from 'node:https';
import { registerHooks, syncBuiltinESMExports } from 'node:module';
import type { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import threads, { Worker } from 'node:worker_threads';

Object.defineProperty(process.versions, 'webcontainer', { value: '1' });

// A thread only ends while it's idle, so one in an endless loop never does (stackblitz/core#3317).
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

// A WebSocket server can die (stackblitz/webcontainer-core#1880). It's rare, so a test asks for it with this file.
const { emit } = Server.prototype;
Server.prototype.emit = function (this: Server, event: string, ...args: unknown[]) {
  if (event !== 'upgrade' || !existsSync('no-websockets')) return Reflect.apply(emit, this, [event, ...args]);
  (args[1] as Duplex).destroy();
  throw new Error('Failed to parse http message');
} as typeof emit;

// No source says that threads work as the fast path needs them to. A test asks for this.
if (process.env['STAND_IN_LACKS'] === 'threads')
  Object.assign(threads, {
    Worker: function Worker() {
      throw new Error('Worker is not implemented');
    },
  });

// Tasks may run in another order (stackblitz/webcontainer-core#980). Another seed changes the trace, too.
if (process.env['STAND_IN_LACKS'] === 'the same trace')
  registerHooks({
    load(url, context, nextLoad) {
      const loaded = nextLoad(url, context);
      if (!url.includes('/.built/')) return loaded;
      return { ...loaded, source: String(loaded.source).replace('new Cluster({', '$& seed: 2,') };
    },
  });

// There's no TLS handshake.
https.createServer = () => {
  throw new Error('TLS is not implemented');
};
syncBuiltinESMExports();
