/** The thread of one program on the fast path. runner.ts passes its messages on. */
import { parentPort } from 'node:worker_threads';
import { hostProgram } from './hosted-program.ts';
import { lineFromNode } from './lines.ts';

export interface FromThread {
  /** For the page. */
  readonly line: string;
  /** The program has ended. */
  readonly ended: boolean;
}

parentPort?.on(
  'message',
  hostProgram((message) => {
    const ended = message.type === 'message' && message.message.type === 'ended';
    parentPort?.postMessage({ line: lineFromNode(message), ended } satisfies FromThread);
  }),
);
