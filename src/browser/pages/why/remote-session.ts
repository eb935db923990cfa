/**
 * Calls the methods of a `Session` that runs in a web worker. The worker is created from a blob, so that it
 * also starts if the book is opened from a file.
 */
import type { Session } from './session.ts';
import type { WorkerCall, WorkerReply } from './worker.ts';
import SessionWorker from './worker.ts?worker&inline';

export class RemoteSession {
  readonly #worker = new SessionWorker();
  readonly #calls: { resolve(result: never): void; reject(error: Error): void }[] = [];
  #failure: Error | undefined;

  constructor(onProgress: (share: number) => void) {
    this.#worker.onmessage = ({ data }: MessageEvent<WorkerReply>) => {
      if ('progress' in data) onProgress(data.progress);
      else if ('error' in data) this.#calls.shift()?.reject(new Error(data.error));
      else this.#calls.shift()?.resolve(data.result as never);
    };
    this.#worker.onerror = () => {
      this.#failure = new Error(
        "Couldn't run the scheduler in this browser. Reload the page, or use a terminal, as shown below.",
      );
      for (const call of this.#calls.splice(0)) call.reject(this.#failure);
    };
  }

  call<M extends keyof Session>(
    method: M,
    ...args: Parameters<Session[M]>
  ): Promise<Awaited<ReturnType<Session[M]>>> {
    if (this.#failure) return Promise.reject(this.#failure);
    this.#worker.postMessage({ method, args } satisfies WorkerCall);
    return new Promise((resolve, reject) => this.#calls.push({ resolve, reject }));
  }

  /** Terminates the worker, which discards the cluster. Pending calls never settle. */
  close(): void {
    this.#worker.onmessage = null;
    this.#worker.terminate();
  }
}
