/**
 * A Vitest pool that reuses one worker thread, for mutation testing. Stryker starts a run per mutant, and a
 * new thread would take seconds to load the engine. So this pool fakes the replies to later starts and stops.
 */
import { EventEmitter } from 'node:events';
import {
  type PoolRunnerInitializer,
  type PoolWorker,
  ThreadsPoolWorker,
  type WorkerRequest,
} from 'vitest/node';

let thread: ThreadsPoolWorker | undefined;
/** The listeners of the current run. */
let events = new EventEmitter();

export const reusedWorkerPool: PoolRunnerInitializer = {
  name: 'kept',
  createPoolWorker(options): PoolWorker {
    const isFirst = !thread;
    const worker = (thread ??= new ThreadsPoolWorker(options));
    const runEvents = (events = new EventEmitter());
    const answer = (type: string): void =>
      void setImmediate(() => runEvents.emit('message', { __vitest_worker_response__: true, type }));
    /**
     * This run's configuration, which selects its tests. Sent with `run`, as the thread only gets one
     * `start`.
     */
    let config: object | undefined;
    return {
      name: 'kept',
      on: (event, listener) => void runEvents.on(event, listener),
      off: (event, listener) => void runEvents.off(event, listener),
      deserialize: (data) => data,
      async start() {
        if (!isFirst) return;
        await worker.start();
        for (const event of ['message', 'error', 'exit'])
          worker.on(event, (data) => events.emit(event, data));
      },
      async stop() {},
      send(message) {
        if (message.type === 'start') config = message.context.config;
        if (message.type === 'start' && !isFirst) answer('started');
        else if (message.type === 'stop') answer('stopped');
        else if (message.type !== 'run') worker.send(message);
        else worker.send({ ...message, context: { ...message.context, config } } as WorkerRequest);
      },
    };
  },
};
