/**
 * The common interface of the two ways to run programs in a WebContainer: in threads (fast-path.ts) or in
 * separate processes (plain-path.ts).
 */
import type { WebContainerProcess } from '@webcontainer/api';
import { type FromNode, readFromNode, type ToNode } from './lines.ts';
import { readUntilExit } from './process-output.ts';

export type NodeRunMessage = Exclude<FromNode, { type: 'ready' | 'stuck' }>;

export interface ProcessExit {
  readonly exitCode: number;
  /** The end of what the process printed, without its messages. */
  readonly printed: string;
}

export interface NodeRunner {
  readonly name: 'fast' | 'plain';
  /** Subscribes to the messages about one run. */
  subscribe(run: number, receive: (message: NodeRunMessage) => void): void;
  unsubscribe(run: number): void;
  send(message: ToNode): void;
  /** Ends all of this runner's programs. */
  kill(): void;
  /** Resolves when the runner's process has exited, so that it can't run any more programs. */
  readonly exit: Promise<ProcessExit>;
}

const PRINTED_MAX = 2_000;

/** Passes a process's messages to `receive`. Resolves when the process has ended, or couldn't be spawned. */
export async function readMessages(
  process: Promise<WebContainerProcess>,
  receive: (message: FromNode) => void,
): Promise<ProcessExit> {
  let printed = '';
  const read = readFromNode(receive, (line) => {
    printed = `${printed}${line}\n`.slice(-PRINTED_MAX);
  });
  try {
    const exitCode = await readUntilExit(await process, read);
    read('\n');
    return { exitCode, printed: printed.trim() };
  } catch (error) {
    return { exitCode: 1, printed: String(error) };
  }
}
