/**
 * The worker thread that runs one program in a WebContainer. runner.ts starts it, and relays its messages.
 */
import { parentPort } from 'node:worker_threads';
import { hostProgram } from './hosted-program.ts';
import { lineFromNode } from './lines.ts';

export interface FromThread {
  /** An encoded message, which runner.ts prints for the page to read. */
  readonly line: string;
  /** Whether this message says that the program has ended. */
  readonly ended: boolean;
}

parentPort?.on(
  'message',
  hostProgram((message) => {
    const ended = message.type === 'message' && message.message.type === 'ended';
    parentPort?.postMessage({ line: lineFromNode(message), ended } satisfies FromThread);
  }),
);
