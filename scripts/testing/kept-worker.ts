/**
 * Vitest starts a thread for each run, and Stryker makes a run for each mutant. Loading the engine takes seconds, so this
 * pool keeps one thread for all runs. It answers the later requests to start and stop by itself.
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

export const keptWorker: PoolRunnerInitializer = {
  name: 'kept',
  createPoolWorker(options): PoolWorker {
    const isFirst = !thread;
    const kept = (thread ??= new ThreadsPoolWorker(options));
    const own = (events = new EventEmitter());
    const answer = (type: string): void =>
      void setImmediate(() => own.emit('message', { __vitest_worker_response__: true, type }));
    /** It has the names of the run's tests. */
    let config: object | undefined;
    return {
      name: 'kept',
      on: (event, listener) => void own.on(event, listener),
      off: (event, listener) => void own.off(event, listener),
      deserialize: (data) => data,
      async start() {
        if (!isFirst) return;
        await kept.start();
        for (const event of ['message', 'error', 'exit']) kept.on(event, (data) => events.emit(event, data));
      },
      async stop() {},
      send(message) {
        if (message.type === 'start') config = message.context.config;
        if (message.type === 'start' && !isFirst) answer('started');
        else if (message.type === 'stop') answer('stopped');
        else if (message.type !== 'run') kept.send(message);
        else kept.send({ ...message, context: { ...message.context, config } } as WorkerRequest);
      },
    };
  },
};
