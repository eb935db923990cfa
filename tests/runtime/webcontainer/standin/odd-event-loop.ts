/**
 * Reproduces two reported quirks of a WebContainer's event loop, if a test opts in with STAND_IN_LACKS. It's
 * preloaded into each process and thread of our local stand-in.
 */

const lacks = process.env['STAND_IN_LACKS'];

// All waiting callbacks run before any of their microtasks (stackblitz/webcontainer-core#980 and #1150).
if (lacks === 'the order of tasks') {
  const { setImmediate: nextTask } = globalThis;
  const waiting = new Set<{ run(): void }>();
  const runAll = (): void => {
    for (const task of [...waiting]) if (waiting.delete(task)) task.run();
  };
  Object.assign(globalThis, {
    setImmediate(callback: (...args: unknown[]) => void, ...args: unknown[]) {
      const task = { run: () => callback(...args) };
      if (waiting.add(task).size === 1) nextTask(runAll);
      return task;
    },
    clearImmediate: (task: { run(): void }) => waiting.delete(task),
    // The timing of messages in a WebContainer is undocumented, so deliver them unusually early, as
    // microtasks.
    MessageChannel: class {
      readonly port1: { onmessage?: () => void } = {};
      readonly port2 = { postMessage: () => queueMicrotask(() => this.port1.onmessage?.()) };
    },
  });
}

// `then` is patched, and takes extra ticks (stackblitz/webcontainer-core#1602).
if (lacks === 'a quick then') {
  const { then } = Promise.prototype;
  Object.defineProperty(Promise.prototype, 'then', {
    value(this: Promise<unknown>, ...handlers: unknown[]) {
      return Reflect.apply(then, then.call(then.call(this)), handlers);
    },
  });
}
