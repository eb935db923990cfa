/** Reads files and runs the scheduler on a thread of its own, so that the page stays responsive. */
import { InputError } from '@one-pod/simulator/workbench/export/shape.ts';
import { Session } from './session.ts';

export interface WorkerCall {
  readonly method: keyof Session;
  readonly args: unknown[];
}

/**
 * A message from the worker to the page. Each call gets exactly one result or error, in the order of the
 * calls.
 */
export type WorkerReply =
  { readonly progress: number } | { readonly result: unknown } | { readonly error: string };

const reply = (message: WorkerReply): void => postMessage(message);
const session = new Session((progress) => reply({ progress }));
let last = Promise.resolve();

addEventListener('message', ({ data: { method, args } }: MessageEvent<WorkerCall>) => {
  last = last.then(async () => {
    try {
      reply({ result: await Reflect.apply(session[method], session, args) });
    } catch (error) {
      const unexpected = `Couldn't work out an answer. If the file was edited, export it again. (${error})`;
      reply({ error: error instanceof InputError ? error.message : unexpected });
    }
  });
});
